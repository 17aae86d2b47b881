using System.ComponentModel;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Apps;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.GuestChanges;

/// <summary>A command that makes an app use its changed files, and the check that it works afterwards.</summary>
public sealed record ReloadChoice(string Label, string Command, GuestCheck Check)
{
    /// <summary>Whether the file appears to belong to the app.</summary>
    public bool IsSuggested { get; init; }
}

/// <summary>A file's redacted text. To save it, pass the edited text and the version to <c>change_guest</c>.</summary>
public sealed record OpenedGuestFile(
    string Path,
    string Text,
    string Version,
    [Unit(UnitKind.Identifier)] IReadOnlyList<int> LockedLines,
    IReadOnlyList<ReloadChoice> Reloads
) : IRedactedFileResult
{
    public IEnumerable<string> ListRedactedTexts() => [Text];
}

/// <summary>Supplies the dashboard's editor.</summary>
internal sealed class GuestEditorTools(TargetResolver resolver, FileWritePlanner files, GuestInspector inspector)
{
    private const int MaxChoices = 40;

    [Tool(Tier.Green, Scope = ScopeAccess.AnyScope, MinRole = Role.Operator, TimeoutSeconds = 180)]
    [Description(
        "A guest's text file for the editor: its redacted text, the lines that cannot be edited, and the services that can be reloaded."
    )]
    [Examples(
        "open {name} of {guest} in the editor",
        "which lines of {name} are locked in the editor of {guest}",
        "load {name} from {guest} into the editor",
        "editor for {name} in {guest}"
    )]
    [Title("Open guest file in editor")]
    [Traits(ToolTraits.NotForModels)]
    [Headline("Opened {path}.")]
    [ShowLog("text")]
    [ReturnsFileContent]
    public async Task<OpenedGuestFile> OpenGuestFileAsync(
        [Target(Kind.Guest, NoSelector = true)] GuestRef guest,
        RemotePath path,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var handle = resolver.GetGuest(guest, cluster);
        var text = await files.OpenAsync(handle, path.Value, cancellationToken);
        var report = (await inspector.InspectAsync(handle, cancellationToken)).Report;
        var services = (report?.Services.Items ?? [])
            .Where(service => service.Status is ServiceStatus.Running or ServiceStatus.Failed)
            .Where(service => AppText.IsSafeName(service.Name))
            .ToList();
        var containers = (report?.Containers ?? []).Where(container => AppText.IsSafeName(container.Name)).ToList();
        var names = services
            .Select(service => AppText.GetShortName(service.Name))
            .Concat(containers.Select(container => container.Name));

        // The first name counts, because /etc/nginx/shop.conf belongs to nginx.
        var owner = path.Value.Split('/', '.').Intersect(names, StringComparer.OrdinalIgnoreCase).FirstOrDefault();
        ReloadChoice[] choices =
        [
            .. containers.Select(container => CreateChoice(container, path.Value, owner)),
            .. services.Select(service => CreateChoice(service, path.Value, owner)),
        ];
        return new(
            path.Value,
            text.Text,
            text.Version,
            text.LockedLines,
            [.. choices.OrderByDescending(choice => choice.IsSuggested).Take(MaxChoices)]
        );
    }

    private static ReloadChoice CreateChoice(GuestService service, string path, string? owner)
    {
        var name = AppText.GetShortName(service.Name);
        var unit = ShellWords.Quote(service.Name);
        var (label, command) = service.Kind switch
        {
            AppKind.Systemd when path.Contains("/systemd/", StringComparison.Ordinal) => (
                "Restart",
                $"systemctl daemon-reload && systemctl restart {unit}"
            ),
            AppKind.Systemd => ("Reload or restart", $"systemctl reload-or-restart {unit}"),
            _ => ("Restart", $"rc-service {unit} restart"),
        };
        return new($"{label} {name}", command, new(GuestCheckKind.Unit, service.Name))
        {
            IsSuggested = name.Equals(owner, StringComparison.OrdinalIgnoreCase),
        };
    }

    private static bool IsProjectFile(ComposeLabels compose, string path)
    {
        var isEnvironmentFile =
            compose.EnvironmentFiles.Contains(path)
            || (
                path.EndsWith(".env", StringComparison.Ordinal)
                && Path.GetDirectoryName(path) == compose.WorkingDirectory
            );
        return compose.ConfigFiles.Contains(path) || (isEnvironmentFile && compose.ConfigFiles.Count > 0);
    }

    /// <summary>A restart would not apply a changed Compose file or <c>.env</c>.</summary>
    private static ReloadChoice CreateChoice(GuestContainer container, string path, string? owner)
    {
        var engine = container.Kind is AppKind.Podman ? "podman" : "docker";
        var check = new GuestCheck(GuestCheckKind.Container, container.Name);
        if (container.Compose is { } compose && IsProjectFile(compose, path))
        {
            string[] words =
            [
                engine,
                "compose",
                "--project-name",
                compose.Project,
                .. compose.ConfigFiles.SelectMany(file => (string[])["--file", file]),
                .. compose.EnvironmentFiles.SelectMany(file => (string[])["--env-file", file]),
                "up",
                "--detach",
            ];
            return new($"Apply the Compose file, and check {container.Name}", ShellWords.Join(words), check)
            {
                IsSuggested = true,
            };
        }

        return new($"Restart {container.Name}", ShellWords.Join([engine, "restart", container.Name]), check)
        {
            IsSuggested =
                container.Name.Equals(owner, StringComparison.OrdinalIgnoreCase)
                || (
                    container.Compose?.WorkingDirectory is { } folder
                    && path.StartsWith($"{folder}/", StringComparison.Ordinal)
                ),
        };
    }
}
