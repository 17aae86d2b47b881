using System.Net;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.Clusters;

/// <summary>An invalid row of an added cluster affects only that cluster.</summary>
public sealed class DamagedRowTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("nowhere", "'nowhere' is not https://HOST:PORT")]
    [InlineData("http://pve:8006/", "'http://pve:8006/' is not https://HOST:PORT")]
    [InlineData(null, "the address is missing")]
    public async Task A_damaged_cluster_reports_its_error_until_removed_and_the_others_are_polled(
        string? address,
        string reason
    )
    {
        using var data = new TestFolder();
        await using var rig = await ClusterRig.StartAsync();
        var host = await rig.SimulateAsync(1);
        await using (var server = await TestServer.StartAsync(data: data.Path, time: rig.Server.Time))
        {
            await InsertInvalidRowAsync(server, "bad", address);
            await new ClusterRig
            {
                Folder = rig.Folder,
                Server = server,
                Simulators = rig.Simulators,
                Signed = await server.SignInAsync(),
            }.AddAsync("good", host);
        }

        await using var restarted = await TestServer.StartAsync(data: data.Path, time: rig.Server.Time);
        var restartedRig = new ClusterRig
        {
            Folder = rig.Folder,
            Server = restarted,
            Simulators = rig.Simulators,
            Signed = await restarted.SignInAsync(),
        };
        await restartedRig.WaitForViewAsync(restartedRig.Clusters.Find("good")!, v => v.Guests.Count > 0);
        foreach (var paused in (bool[])[true, false])
        {
            using var changed = await restartedRig.RequestAsync(HttpMethod.Patch, "/api/clusters/bad", new { paused });
            Assert.Equal(HttpStatusCode.OK, changed.StatusCode);
            Assert.EndsWith(
                reason,
                restartedRig.Clusters.Find("bad")!.Current.View.Header.Error,
                StringComparison.Ordinal
            );
        }

        using var renamed = await restartedRig.RequestAsync(
            HttpMethod.Patch,
            "/api/clusters/bad",
            new { name = "Other" }
        );
        await ProblemResponse.AssertAsync(HttpStatusCode.Conflict, "CLUSTER_DAMAGED", renamed);
        using var removed = await restartedRig.RequestAsync(HttpMethod.Delete, "/api/clusters/bad");
        Assert.Equal(HttpStatusCode.NoContent, removed.StatusCode);
        Assert.Equal(["good"], restartedRig.Clusters.All.Select(c => c.Key));
    }

    /// <summary>Stores settings that the server would never write.</summary>
    internal static Task InsertInvalidRowAsync(TestServer server, string key, string? address) =>
        server
            .Services.GetRequiredService<Documents<ClusterDocument>>()
            .SaveAsync(new(key, key, null, address, null, [], [], null, null), Cancellation);
}
