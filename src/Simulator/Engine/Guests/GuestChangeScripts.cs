using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using Jarvis.Simulator.Scenarios;

namespace Jarvis.Simulator.Engine;

/// <summary>
/// Simulates the scripts with which Jarvis changes a guest. A script only installs the well-known packages that it names,
/// and fails at a line with <c>false</c> or <c>exit 1</c>. An app is down while one of its files has an unclosed bracket.
/// </summary>
internal sealed partial class GuestChangeScripts(VirtualCluster cluster, VirtualGuest guest)
{
    /// <summary>Gets a line whenever the guest's containers are recreated.</summary>
    private const string ContainersPath = "/run/docker/generations";

    private const string FolderPrefix = "/run/jarvis-change-";

    private static readonly (int Exit, string Out, string Err) Success = (0, "", "");

    private static readonly AppSpec[] Packages =
    [
        new() { Name = "apache2", Ports = ["80"] },
        new() { Name = "caddy", Ports = ["80"] },
        new() { Name = "gitea", Ports = ["3000"] },
        new() { Name = "mosquitto", Ports = ["1883"] },
        new() { Name = "nginx", Ports = ["80"] },
        new() { Name = "prometheus", Ports = ["9090"] },
    ];

    private readonly GuestFiles files = new(guest);

    /// <summary>A file marks each package, so that a rollback removes it.</summary>
    public static IEnumerable<AppSpec> ListInstalled(VirtualGuest guest) =>
        Packages.Where(app =>
            guest.FileChanges.Files.GetValueOrDefault(GetUnitPath(app)) is not null
            && guest.Apps.All(other => other.Name != app.Name)
        );

    public static bool IsMisconfigured(VirtualGuest guest, AppSpec app) =>
        guest.FileChanges.Files.Any(file =>
            (app.Files.ContainsKey(file.Key) || file.Key.StartsWith($"/etc/{app.Name}/", StringComparison.Ordinal))
            && file.Value?.Text is { } text
            && ((string[])["{}", "[]", "()"]).Any(pair => text.AsSpan().Count(pair[0]) != text.AsSpan().Count(pair[1]))
        );

    /// <summary>Returns null for any other command.</summary>
    public (int Exit, string Out, string Err)? Run(IReadOnlyList<string> command, string input) =>
        command switch
        {
            ["sh", var path, _, _] when path.StartsWith(FolderPrefix, StringComparison.Ordinal) => Apply(
                path[..^"/run".Length]
            ),
            _ when !ShellScripts.IsScript(input, "jarvis-guest-change") => null,
            [.., "upload", var id, _, _] => Upload(FolderPrefix + id, ShellScripts.ParseData(input)),
            [.., "discard", var id] => Discard(FolderPrefix + id),
            [.., "check", var kind] => Check(kind, Encoding.UTF8.GetString(ShellScripts.ParseData(input))),
            _ => Success,
        };

    private static string GetUnitPath(AppSpec app) => $"/usr/lib/systemd/system/{app.Name}.service";

    private (int Exit, string Out, string Err) Upload(string bundle, byte[] part)
    {
        files.Write(bundle, new([.. files.Find(bundle)?.Bytes ?? [], .. part], cluster.Now));
        return Success;
    }

    private (int Exit, string Out, string Err) Discard(string bundle)
    {
        files.Write(bundle, null);
        return Success;
    }

    private (int Exit, string Out, string Err) Check(string kind, string value)
    {
        var app = new GuestApps(cluster, guest).Find(value, isContainer: kind is "container");
        var isUp = app is null ? GuestServices.AreUp(cluster, guest) : app.Condition is AppCondition.Running;
        var state = kind is "container" ? $"created {files.Find(ContainersPath)?.Text.Length}\n" : "active\n";
        var (passes, output) = kind is "command" ? RunScript(value) : (isUp, isUp ? state : "failed\n");
        return (0, $"result {(passes ? 0 : 1)}\n{output}", "");
    }

    private (int Exit, string Out, string Err) Apply(string bundle)
    {
        var items = (files.Find(bundle)?.Text ?? "")
            .Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => line.Split(' '))
            .ToDictionary(item => item[0], item => Convert.FromBase64String(item[1]));
        Discard(bundle);
        var writes = (
            from name in items.Keys
            where name.EndsWith(".real", StringComparison.Ordinal)
            let number = name.Split('.')[0]
            select (
                Path: Encoding.UTF8.GetString(items[name]),
                State: Encoding.UTF8.GetString(items[$"{number}.state"]).Trim().Split(' '),
                Content: items.GetValueOrDefault($"{number}.content"),
                Mode: FindText($"{number}.mode"),
                Owner: FindText($"{number}.owner")
            )
        ).ToList();
        if (writes.Find(write => Hash(write.Path) != write.State[0]).Path is { } changed)
        {
            return (80, $"{changed} has changed since the plan.\n", "");
        }

        var output = new StringBuilder();
        foreach (var (path, state, content, mode, owner) in writes)
        {
            var file = files.Find(path) ?? new([], cluster.Now, state[1], state[2]);
            file = file with { Mode = mode ?? file.Mode, Owner = owner ?? file.Owner };
            files.Write(path, content is null ? null : file with { Bytes = content, ChangedAt = cluster.Now });
            output.Append(content is null ? "Deleted " : "Wrote ").Append(path).Append('\n');
        }

        foreach (var (name, exitCode) in ((string, int)[])[("script", 82), ("reload", 84)])
        {
            if (items.TryGetValue(name, out var script))
            {
                var (succeeds, text) = RunScript(Encoding.UTF8.GetString(script));
                output.Append("Running the ").Append(name).Append('\n').Append(text);
                if (!succeeds)
                {
                    return (exitCode, $"{output}The {name} ended with exit code 1.\n", "");
                }
            }
        }

        return (0, output.ToString(), "");

        string? FindText(string name) => items.TryGetValue(name, out var bytes) ? Encoding.UTF8.GetString(bytes) : null;
    }

    private string Hash(string path) =>
        files.Find(path) is { } file ? Convert.ToHexStringLower(SHA256.HashData(file.Bytes)) : "none";

    private (bool Succeeds, string Output) RunScript(string script)
    {
        var output = "";
        foreach (
            var words in Separator()
                .Split(script)
                .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        )
        {
            switch (words)
            {
                case ["false"] or ["exit", not "0"]:
                    return (false, output);
                case ["nginx", "-t"]
                    when new GuestApps(cluster, guest).Find("nginx", isContainer: false) is { } nginx
                        && IsMisconfigured(guest, nginx.Spec):
                    return (false, $"{output}nginx: [emerg] unexpected end of file, expecting \"}}\"\n");
                case ["docker" or "podman" or "docker-compose", .. var command] when command.Contains("up"):
                    files.Write(
                        ContainersPath,
                        new([.. files.Find(ContainersPath)?.Bytes ?? [], (byte)'\n'], cluster.Now)
                    );
                    break;
                case ["echo", .. var text]:
                    output += $"{string.Join(' ', text)}\n";
                    break;
                case ["apt-get" or "apt" or "apk" or "dnf", .. var arguments]
                    when arguments.Any(word => word is "install" or "add"):
                    foreach (var app in Packages.Where(app => arguments.Contains(app.Name)))
                    {
                        files.Write(
                            GetUnitPath(app),
                            new(Encoding.UTF8.GetBytes($"[Service]\nExecStart=/usr/sbin/{app.Name}\n"), cluster.Now)
                        );
                        output += $"Setting up {app.Name} ...\n";
                    }

                    break;
            }
        }

        return (true, output);
    }

    [GeneratedRegex(@"\n|&&|;")]
    private static partial Regex Separator();
}
