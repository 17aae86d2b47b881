using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Jarvis.Maintenance.Power;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.Clusters;

/// <summary>Two administrators save a cluster's settings from forms that have loaded the same version.</summary>
public sealed class StaleClusterFormTests
{
    private const string Lab = "/api/clusters/lab";
    private const string Apps = "/api/apps/settings";
    private const string Order = "/api/power/order";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_rename_is_merged_with_a_new_address_but_not_with_another_rename()
    {
        await using var rig = await ClusterRig.StartAsync();
        var host = await rig.SimulateAsync(1);
        await rig.AddAsync("lab", host);
        var version = await GetETagAsync(rig, $"{Lab}/settings");

        await SaveAsync(rig, HttpMethod.Patch, Lab, version, new { name = "First" });
        await SaveAsync(rig, HttpMethod.Patch, Lab, version, new { address = host.Endpoints[1].Authority });
        await SaveAsync(rig, HttpMethod.Patch, Lab, version, new { paused = true });

        Assert.Equal(["name"], await GetConflictsAsync(rig, HttpMethod.Patch, Lab, version, new { name = "Second" }));
        Assert.Equal(
            ["address"],
            await GetConflictsAsync(rig, HttpMethod.Patch, Lab, version, new { token = host.Token })
        );
        Assert.Equal("First", rig.Clusters.Find("lab")!.Entry.Name);
    }

    [Fact]
    public async Task A_stale_form_does_not_replace_a_new_token()
    {
        await using var rig = await ClusterRig.StartAsync();
        var host = await rig.SimulateAsync(1);
        await rig.AddAsync("lab", host);
        var version = await GetETagAsync(rig, $"{Lab}/settings");
        var token = await ClusterConnectionTesterTests.CreateUnprivilegedTokenAsync(host);

        await SaveAsync(rig, HttpMethod.Patch, Lab, version, new { token });

        Assert.Equal(
            ["token"],
            await GetConflictsAsync(rig, HttpMethod.Patch, Lab, version, new { token = host.Token })
        );
        Assert.Equal(token, await ClusterChangeTests.ReadTokenAsync(rig));
    }

    [Fact]
    public async Task App_discovery_settings_are_merged_by_field()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        var version = GetVersion((await rig.RequestAsync(Apps)).GetProperty("clusters")[0]);

        await SaveAsync(rig, HttpMethod.Put, Apps, version, new { enabled = false, intervalMinutes = 10 });
        await SaveAsync(rig, HttpMethod.Put, Apps, version, new { enabled = false, checkImages = false });

        Assert.Equal(
            ["settings.intervalMinutes"],
            await GetConflictsAsync(rig, HttpMethod.Put, Apps, version, new { enabled = false, intervalMinutes = 20 })
        );
        var saved = (await rig.RequestAsync(Apps)).GetProperty("clusters")[0];
        Assert.Equal(10, saved.GetProperty("intervalMinutes").GetInt32());
        Assert.False(saved.GetProperty("checkImages").GetBoolean());
    }

    [Fact]
    public async Task Shutdown_orders_that_are_invalid_together_are_not_merged()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        await rig.WaitForViewAsync(rig.Clusters.Only!, view => view.Guests.Count > 0);

        await SaveAsync(rig, HttpMethod.Put, Order, "\"0\"", new { jarvisOutside = true });
        Assert.Equal(
            ["shutdown.jarvisOutside"],
            await GetConflictsAsync(rig, HttpMethod.Put, Order, "\"0\"", new { jarvisGuest = 101 })
        );
        await SaveAsync(rig, HttpMethod.Put, Order, "\"0\"", new { timeoutSeconds = 60 });

        var store = rig.Server.Services.GetRequiredService<PowerSettingsStore>();
        Assert.Equal(
            new ShutdownSettings(TimeoutSeconds: 60, JarvisOutside: true),
            (await store.GetAsync("lab1", Cancellation)).Shutdown
        );
    }

    [Fact]
    public async Task A_stale_SSH_form_is_refused_unless_it_changes_nothing()
    {
        const string Ssh = "/api/ssh/clusters/lab1";
        await using var rig = await ClusterRig.StartAsync(1);
        await SaveAsync(rig, HttpMethod.Put, Ssh, "\"0\"", new { });
        var version = GetVersion((await rig.RequestAsync("/api/ssh/clusters"))[0]);
        var first = new { port = 22, addresses = new { pve1 = "127.0.0.1" } };

        await SaveAsync(rig, HttpMethod.Put, Ssh, version, first);
        await SaveAsync(rig, HttpMethod.Put, Ssh, version, first);

        var second = new { port = 22, addresses = new { pve2 = "127.0.0.1" } };
        Assert.Equal(["addresses"], await GetConflictsAsync(rig, HttpMethod.Put, Ssh, version, second));
        var saved = (await rig.RequestAsync("/api/ssh/clusters"))[0];
        Assert.Equal("pve1", Assert.Single(saved.GetProperty("addresses").EnumerateObject()).Name);
    }

    private static string GetVersion(JsonElement item) => $"\"{item.GetProperty("version").GetRawText()}\"";

    private static async Task<string> GetETagAsync(ClusterRig rig, string path)
    {
        using var response = await rig.RequestAsync(HttpMethod.Get, path);
        return response.Headers.ETag!.Tag;
    }

    private static async Task SaveAsync(ClusterRig rig, HttpMethod method, string path, string version, object body)
    {
        using var response = await SendAsync(rig, method, path, version, body);
        Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync(Cancellation));
    }

    private static async Task<List<string?>> GetConflictsAsync(
        ClusterRig rig,
        HttpMethod method,
        string path,
        string version,
        object body
    )
    {
        using var response = await SendAsync(rig, method, path, version, body);
        var problem = await ProblemResponse.AssertAsync(HttpStatusCode.PreconditionFailed, "EDIT_CONFLICT", response);
        return [.. problem.GetProperty("changedFields").EnumerateArray().Select(name => name.GetString())];
    }

    private static async Task<HttpResponseMessage> SendAsync(
        ClusterRig rig,
        HttpMethod method,
        string path,
        string version,
        object body
    )
    {
        using var request = new HttpRequestMessage(method, path) { Content = JsonContent.Create(body) };
        request.Headers.Authorization = new("Bearer", rig.Signed.Access);
        request.Headers.IfMatch.Add(new(version));
        return await rig.Server.Http.SendAsync(request, Cancellation);
    }
}
