using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Maintenance.Apps;

namespace Jarvis.Maintenance.Updates;

/// <summary>Runs the update command of the community scripts, which downloads the app's current script.</summary>
internal sealed class ScriptUpdate(
    GuestUpdateJob job,
    GuestHandle handle,
    CommunityScript script,
    DetachedGuestRunner detached,
    GuestInspector inspector
) : IUpdatePart
{
    [Limit("Time for the update of a community script")]
    private static readonly TimeSpan Limit = TimeSpan.FromHours(2);

    /// <summary>The scripts call <c>clear</c>, which needs a terminal type. The command has no shebang, so it needs a shell.</summary>
    private static readonly string[] Command =
    [
        "env",
        "PHS_SILENT=1",
        "TERM=xterm",
        "DEBIAN_FRONTEND=noninteractive",
        "sh",
        "-c",
        "/usr/bin/update",
    ];

    private string Name => UpdateText.ShowName(script.Name);

    public string Progress => $"Running the update script of {Name}.";

    /// <summary>Only the script itself can tell whether it has something to install.</summary>
    public Task<bool> PrepareAsync(CancellationToken cancellationToken) => Task.FromResult(true);

    public async Task<string?> ApplyAsync(CancellationToken cancellationToken)
    {
        var result = await detached.RunAsync(handle, Command, Limit, cancellationToken);
        if (DescribeSkip(result.ExitCode) is { } reason)
        {
            job.Omissions.Add($"The update script of {Name} skipped the update, because {reason}.");
            return null;
        }

        // The command passes the download to a shell, which succeeds on an empty text.
        if (result.ExitCode == 0 && IsDownloadError(result.Output))
        {
            throw new ShellFailedException(
                $"The update script of {Name} could not be downloaded. Output: {UpdateText.ShowOutput(result.Output)}"
            );
        }

        var version = (await inspector.InspectAsync(handle, cancellationToken)).Report?.Script?.Version;
        job.Changes.Add($"ran the update script of {Name}{DescribeVersion(version)}");
        return result.DescribeFailure($"The update script of {Name}");
    }

    private static string? DescribeSkip(int exitCode) =>
        exitCode switch
        {
            75 => "it needs a user. Run \"update\" in the guest's console",
            113 => "the guest has too little CPU or memory",
            114 => "the guest has too little free disk space",
            _ => null,
        };

    private static bool IsDownloadError(string output) =>
        output.StartsWith("curl: (", StringComparison.Ordinal) || output.StartsWith("wget: ", StringComparison.Ordinal);

    private string DescribeVersion(string? version)
    {
        if (version is null || script.Version is null)
        {
            return "";
        }

        return version == script.Version
            ? $" (still version {UpdateText.ShowName(version)})"
            : $" ({UpdateText.ShowName(script.Version)} to {UpdateText.ShowName(version)})";
    }
}
