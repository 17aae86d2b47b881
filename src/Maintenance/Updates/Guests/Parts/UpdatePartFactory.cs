using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Maintenance.Apps;

namespace Jarvis.Maintenance.Updates;

/// <summary>Selects what to update in a guest, for the plan and again for the run, and creates the parts of the run.</summary>
internal sealed class UpdatePartFactory(
    GuestShellService shell,
    GuestInspector inspector,
    DetachedGuestRunner detached,
    ComposeConfigReader configs,
    AptRunner apt,
    AptLimits limits,
    TimeProvider time
)
{
    private static readonly TimeSpan QueryTimeout = TimeSpan.FromMinutes(1);

    public async Task<UpdateSelection> SelectAsync(
        GuestUpdateRequest request,
        GuestHandle handle,
        GuestSystem system,
        GuestReport? report,
        CancellationToken cancellationToken
    )
    {
        var selection = UpdateSelection.Create(request, system, report);
        if (selection.Projects.Count == 0)
        {
            return selection;
        }

        var paths = selection.Projects.SelectMany(project => project.Paths).Distinct(StringComparer.Ordinal);
        var listing = await shell.RunAsync(handle, ["ls", "-1dL", "--", .. paths], QueryTimeout, cancellationToken);
        var existing = listing.Output.Split('\n').ToHashSet(StringComparer.Ordinal);
        return selection.Refuse(project =>
            project.Paths.All(existing.Contains)
                ? null
                : "its Compose files are not in the guest, as with a Portainer stack. Update it where it was created"
        );
    }

    /// <summary>The packages come first, because an upgrade can restart the container engine.</summary>
    public IEnumerable<IUpdatePart> Create(
        GuestUpdateJob job,
        GuestHandle handle,
        GuestSystem system,
        UpdateSelection selection
    )
    {
        if (selection.Packages)
        {
            var host = new GuestAptHost(shell, handle, time);
            yield return system.OtherManager is { } manager
                ? new PackageManagerUpdate(job, handle, host, manager, detached, limits)
                : new AptUpdate(job, handle, host, apt);
        }

        foreach (var project in selection.Projects)
        {
            yield return new ComposeUpdate(job, handle, project, shell, detached, inspector, configs);
        }

        if (selection.Script is { } script)
        {
            yield return new ScriptUpdate(job, handle, script, detached, inspector);
        }
    }
}
