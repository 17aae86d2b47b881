using Jarvis.Maintenance.Apps;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Maintenance.Apps;

/// <summary>Image checks against Podman, the Docker CLI and Debian's registry.</summary>
[Trait(TestLevel.Name, TestLevel.Full)]
[WithWorkers(WorkerGroups.Apps)]
public sealed class RealImageTests
{
    private const int Vmid = 101;

    [Theory]
    [InlineData(AppKind.Podman)]
    [InlineData(AppKind.Docker)]
    public async Task A_moved_tag_is_an_update_and_local_and_private_images_are_unknown(AppKind kind)
    {
        await using var guest = await ContainerGuest.StartAsync(kind is AppKind.Docker, sharesNetwork: true);
        await using var registry = await RealRegistry.StartAsync();
        await using var privateRegistry = await RealRegistry.StartAsync(isPrivate: true);
        var current = await registry.PushAsync(guest, "current:stable", "1");
        var moved = await registry.PushAsync(guest, "moved:stable", "2");
        var rebuilt = await registry.PushAsync(guest, "rebuilt:stable", "3");
        var secret = await privateRegistry.PushAsync(guest, "secret:stable", "4");
        await guest.RunAsync(
            $"""
            podman create --name current {current} sleep 600
            podman create --name local {ContainerGuest.Image} sleep 600
            podman create --name moved {moved} sleep 600
            podman create --name private {secret} sleep 600
            tar -C /run/guest/image -c bin | podman import --quiet - {rebuilt}
            podman create --name rebuilt {rebuilt} sleep 600
            """
        );
        await registry.PushAsync(guest, "moved:stable", "5");
        await using var rig = await HostRig.StartAsync(
            null,
            ("Egress:Internal:0", registry.Host),
            ("Egress:Internal:1", privateRegistry.Host)
        );
        guest.Attach(rig);
        await rig.Tools.EnableDiscoveryAsync(new { names = new[] { Vmid } });
        await rig.Tools.RefreshAppsAsync(Vmid);

        var list = await rig.Tools.WithClockAsync(WaitForChecksAsync(rig.Tools));

        Assert.Equal(
            [
                ("current", AppUpdateStatus.UpToDate, ImageNotes.UpToDate),
                ("local", AppUpdateStatus.Unknown, ImageNotes.Local),
                ("moved", AppUpdateStatus.Available, ImageNotes.Available),
                ("private", AppUpdateStatus.Unknown, ImageNotes.Describe(RegistryStatus.Private)),
                ("rebuilt", AppUpdateStatus.Unknown, ImageNotes.Foreign),
            ],
            list.Items.Select(app => (app.Name, app.Update, app.UpdateNote!))
        );

        await guest.RunAsync($"podman pull --quiet {moved}");
        await rig.Tools.RefreshAppsAsync(Vmid);
        Assert.NotEqual(AppUpdateStatus.UpToDate, (await rig.Tools.GetAppAsync(Vmid, "moved")).Update);
        await guest.RunAsync($"podman create --replace --name moved {moved} sleep 600");
        await rig.Tools.RefreshAppsAsync(Vmid);
        Assert.Equal(AppUpdateStatus.UpToDate, (await rig.Tools.GetAppAsync(Vmid, "moved")).Update);

        var requests = (await registry.ReadAccessLogAsync())
            .Concat(await privateRegistry.ReadAccessLogAsync())
            .Where(line => line.EndsWith("\"Jarvis\"", StringComparison.Ordinal))
            .ToList();
        Assert.Equal(4, requests.Count(line => line.Contains("/manifests/stable ", StringComparison.Ordinal)));
        Assert.All(requests, line => Assert.Contains("\"HEAD /v2/", line, StringComparison.Ordinal));

        var off = new { enabled = true, checkImages = false };
        using var saved = await rig.Tools.Cluster.RequestAsync(HttpMethod.Put, "/api/apps/settings", off);
        Assert.Equal(ImageNotes.Off, (await rig.Tools.GetAppAsync(Vmid, "current")).UpdateNote);
    }

    private static async Task<AppList> WaitForChecksAsync(ToolRig rig)
    {
        while (true)
        {
            var list = await rig.ListAppsAsync(Vmid);
            if (list.Items.All(app => app.UpdateNote != ImageNotes.NotChecked))
            {
                return list;
            }

            await Task.Delay(TimeSpan.FromMilliseconds(25), TimeProvider.System, ToolRig.Cancellation);
        }
    }
}
