using System.Buffers.Text;
using System.Text;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Hosts;

/// <summary>A node's configuration files, and the paths of the files that were left out as secrets.</summary>
internal sealed record HostConfigSnapshot(IReadOnlyList<HostConfigFile> Files, IReadOnlyList<string> ExcludedPaths);

/// <summary>Reads a node's configuration over SSH, without secrets.</summary>
internal sealed partial class HostConfigReader(SshCommandRunner commands, PathPolicy policy)
{
    private const int MaxErrorLength = 300;

    /// <exception cref="SshFailedException">The connection failed.</exception>
    /// <exception cref="InvalidDataException">The configuration cannot be read completely.</exception>
    public async Task<HostConfigSnapshot> ReadAsync(SshHost host, CancellationToken cancellationToken) =>
        Parse(await commands.RunAsync(host, HostConfigCommand.Create(host), cancellationToken), policy);

    /// <exception cref="InvalidDataException">The output is not a complete configuration.</exception>
    internal static HostConfigSnapshot Parse(CommandResult result, PathPolicy policy)
    {
        if (FindProblem(result) is { } problem)
        {
            throw new InvalidDataException(problem);
        }

        if (!Base64.IsValid(result.Output))
        {
            throw new InvalidDataException("The node's output is not an archive.");
        }

        var files = HostConfigArchive.Read(Convert.FromBase64String(result.Output));
        if (!files.Exists(file => file.Path.StartsWith("/etc/pve/", StringComparison.Ordinal)))
        {
            throw new InvalidDataException("/etc/pve is empty. Check that the pve-cluster service is running.");
        }

        var bySecrecy = files.ToLookup(file => IsSecret(file, policy));
        return new([.. bySecrecy[false]], [.. bySecrecy[true].Select(file => file.Path)]);
    }

    private static string? FindProblem(CommandResult result)
    {
        if (result.TimedOut)
        {
            return "Reading the configuration timed out.";
        }

        if (result.BytesLeftOut > 0)
        {
            return $"The compressed configuration is larger than {HostConfigCommand.MaxArchiveMib} MiB.";
        }

        var errors = result.Errors.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        if (result.Output.Length == 0 && errors.Any(line => line.Contains("sudo", StringComparison.Ordinal)))
        {
            return "The SSH account may not read the configuration. Run the command from Settings → SSH on the node "
                + "again to add the sudo rule.";
        }

        // tar succeeds despite unreadable files, so its warnings decide. Exit code 1 means that a file was changing.
        var error = errors.FirstOrDefault(line =>
            line.StartsWith("tar:", StringComparison.Ordinal) && !HarmlessWarning().IsMatch(line)
        );
        if (error is null && result is { ExitCode: 0 or 1, Output.Length: > 0 })
        {
            return null;
        }

        error ??= errors.LastOrDefault() ?? "tar failed without a message.";
        return ShortText.Cut(error, MaxErrorLength);
    }

    private static bool IsSecret(HostConfigFile file, PathPolicy policy) =>
        PathPolicy.IsSecret(file.Path)
        || policy.IsClosed(file.Path)
        || file.Path.Contains("/priv/", StringComparison.Ordinal)
        || file.Path.EndsWith("keyring", StringComparison.Ordinal)
        || PrivateKey().IsMatch(Encoding.Latin1.GetString(file.Content.Span));

    [GeneratedRegex(
        "(No such file or directory|file changed as we read it|File removed before we read it|socket ignored)$"
    )]
    private static partial Regex HarmlessWarning();

    /// <summary>Matches PEM, PGP and PuTTY keys, and WireGuard keys in network configuration.</summary>
    [GeneratedRegex(
        @"PRIVATE KEY( BLOCK)?-----|PuTTY-User-Key-File|(private|preshared)[-_]?key[ \t=:""']{1,20}[A-Za-z0-9+/]{43}=",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex PrivateKey();
}
