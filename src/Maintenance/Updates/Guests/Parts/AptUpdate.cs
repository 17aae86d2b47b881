using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;

namespace Jarvis.Maintenance.Updates;

internal sealed class AptUpdate(GuestUpdateJob job, GuestHandle handle, GuestAptHost host, AptRunner apt)
    : IPackageUpdate
{
    private const int MaxListedPackages = 10;
    private PendingUpgrade _pending = new([], []);

    public string Progress => "Updating packages.";

    public async Task<bool> PrepareAsync(CancellationToken cancellationToken)
    {
        var options = job.Request.Options with { Refresh = true, AllowRemoval = false };
        _pending = await apt.PrepareAsync(host, options, job.Run, cancellationToken);
        job.Update = job.Update with { Packages = _pending.Steps.Count };
        job.Omissions.AddRange(_pending.Remarks);
        if (_pending.KeptBack.Count > 0)
        {
            var names = string.Join(", ", _pending.KeptBack.Take(MaxListedPackages));
            job.Omissions.Add($"apt kept back {_pending.KeptBack.Count}: {names}.");
        }

        return _pending.Steps.Count > 0;
    }

    public async Task<string?> ApplyAsync(CancellationToken cancellationToken)
    {
        var result = await apt.InstallAsync(host, _pending.Arguments, job.Run, cancellationToken);
        job.Changes.Add($"updated {Plural.Format(_pending.Steps.Count, "package")}");
        return result.Error;
    }

    public async Task<bool?> NeedsRebootAsync(CancellationToken cancellationToken)
    {
        // Debian does not create /run/reboot-required for a new kernel unless unattended-upgrades is installed.
        return handle.Type is ApiGuestType.Qemu && _pending.IncludesKernel
            ? true
            : await host.TestAsync(["test", "-e", "/run/reboot-required"], cancellationToken);
    }
}
