using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;

namespace Jarvis.Maintenance.Updates;

/// <summary>Upgrades the packages of a guest with apk or dnf.</summary>
internal sealed class PackageManagerUpdate(
    GuestUpdateJob job,
    GuestHandle handle,
    GuestAptHost host,
    GuestPackageProgram manager,
    DetachedGuestRunner detached,
    AptLimits limits
) : IPackageUpdate
{
    private const string FindReplacedCode =
        @"cat /proc/[0-9]*/maps 2>/dev/null | grep -qE ' r.x. .* /(usr|lib|bin|sbin|opt)/.* \(deleted\)$'";

    private IReadOnlyList<PackageStep> _steps = [];

    public string Progress => "Updating packages.";

    public async Task<bool> PrepareAsync(CancellationToken cancellationToken)
    {
        await manager.RefreshAsync(host, job.Run, cancellationToken);
        var pending = await manager.ListAsync(host, cancellationToken);
        _steps = [.. pending.Steps.Where(step => step.IsSecurity || !job.Request.Options.SecurityOnly)];
        job.Update = job.Update with { Packages = _steps.Count };
        if (_steps.Count < pending.Steps.Count)
        {
            job.Omissions.Add($"Left out {Plural.Format(pending.Steps.Count - _steps.Count, "other update")}.");
        }

        return _steps.Count > 0;
    }

    public async Task<string?> ApplyAsync(CancellationToken cancellationToken)
    {
        var command = manager.GetUpgradeCommand(job.Request.Options.SecurityOnly);
        var result = await detached.RunAsync(handle, command, limits.Install, cancellationToken);
        job.Changes.Add($"updated {Plural.Format(_steps.Count, "package")}");
        return result.DescribeFailure(manager.Name);
    }

    public async Task<bool?> NeedsRebootAsync(CancellationToken cancellationToken)
    {
        if (_steps.Any(step => manager.NeedsReboot(step.Package, isVm: handle.Type is ApiGuestType.Qemu)))
        {
            return true;
        }

        // apk restarts no service, and OpenRC cannot tell which one a process belongs to.
        return manager is ApkPackageProgram
            ? await host.TestAsync(["sh", "-c", FindReplacedCode], cancellationToken)
            : false;
    }
}
