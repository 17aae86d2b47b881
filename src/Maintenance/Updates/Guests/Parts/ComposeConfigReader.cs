using System.Collections.Concurrent;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Maintenance.Apps;

namespace Jarvis.Maintenance.Updates;

/// <summary>Finds the containers that Compose would create with another configuration than they have. Changes nothing.</summary>
internal sealed class ComposeConfigReader(GuestShellService shell, TimeProvider time)
{
    private const string HashLabel = "{{index .Config.Labels \"com.docker.compose.config-hash\"}}";
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan MaxAge = TimeSpan.FromDays(1);

    /// <summary>When each container was last found to differ, by its ID.</summary>
    private readonly ConcurrentDictionary<string, DateTimeOffset> _changedAt = new(StringComparer.Ordinal);

    /// <summary>Whether the last comparison of this container, within a day, found a change.</summary>
    public bool WasChanged(GuestContainer container) =>
        _changedAt.TryGetValue(container.Id, out var at) && time.GetUtcNow() - at < MaxAge;

    /// <summary>Compares these containers, and those that use their network.</summary>
    public async Task<List<GuestContainer>> FindChangedAsync(
        GuestHandle handle,
        ComposeProject project,
        IEnumerable<GuestContainer> containers,
        CancellationToken cancellationToken
    )
    {
        List<GuestContainer> changed = [];
        // podman-compose has no way to compare.
        foreach (var step in project.UsesPodman ? [] : project.ListSteps(containers))
        {
            var found = await CompareAsync(handle, project, step, cancellationToken);
            step.Except(found).ToList().ForEach(container => _changedAt.TryRemove(container.Id, out _));
            found.ForEach(container => _changedAt[container.Id] = time.GetUtcNow());
            changed.AddRange(found);
        }

        foreach (var expired in _changedAt.Where(entry => time.GetUtcNow() - entry.Value >= MaxAge))
        {
            _changedAt.TryRemove(expired);
        }

        return changed;
    }

    /// <summary>
    /// A dry run decides, because <c>config --hash</c> also differs for every service with <c>env_file</c> or a shared
    /// network. The hash is the fallback for an old Compose, and for a tag that has moved, which a dry run also replaces.
    /// </summary>
    private async Task<List<GuestContainer>> CompareAsync(
        GuestHandle handle,
        ComposeProject project,
        List<GuestContainer> containers,
        CancellationToken cancellationToken
    )
    {
        var dryRun = await RunAsync(project.CreateCommand(["--dry-run", .. project.GetUpArguments(containers)]));
        List<GuestContainer> changed = [];
        foreach (var container in containers.Where(c => dryRun.ExitCode != 0 || IsRecreated(dryRun.Output, c)))
        {
            if ((dryRun.ExitCode == 0 && !await HasTagMovedAsync(container)) || !await HasSameHashAsync(container))
            {
                changed.Add(container);
            }
        }

        return changed;

        async Task<bool> HasTagMovedAsync(GuestContainer container)
        {
            var tag = await RunAsync(["docker", "image", "inspect", "--format", "{{.ID}}", "--", container.Image]);
            return ComposeProject.ParseImageId(GetLastWord(tag)) != ComposeProject.ParseImageId(container.ImageId);
        }

        async Task<bool> HasSameHashAsync(GuestContainer container)
        {
            var configured = await RunAsync(project.CreateCommand("config", "--hash", container.Compose!.Service));
            var running = await RunAsync(["docker", "container", "inspect", "--format", HashLabel, "--", container.Id]);
            return configured.ExitCode == 0 && running.ExitCode == 0 && GetLastWord(configured) == GetLastWord(running);
        }

        Task<CommandOutput> RunAsync(string[] command) => shell.RunAsync(handle, command, Timeout, cancellationToken);
    }

    private static bool IsRecreated(string output, GuestContainer container) =>
        output
            .Split('\n')
            .Any(line => SplitWords(line) is [.., "Container", var name, "Recreate"] && name == container.Name);

    /// <summary>Warnings can precede the answer.</summary>
    private static string GetLastWord(CommandOutput result) => SplitWords(result.Output).LastOrDefault() ?? "";

    private static string[] SplitWords(string text) =>
        text.Split([' ', '\n', '\r'], StringSplitOptions.RemoveEmptyEntries);
}
