using System.IO.Compression;
using System.Net;
using System.Net.Http.Json;
using System.Text;
using System.Text.Json;
using Jarvis.Platform.Auth;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Simulator;

namespace Jarvis.Server.Tests.Maintenance.Backups;

[WithWorkers(WorkerGroups.Monitor | WorkerGroups.Backups)]
public sealed class FileRestoreApiTests
{
    private const string Files = "/api/clusters/home/backup-files";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task An_administrator_browses_and_downloads_files_and_each_access_is_recorded()
    {
        await using var rig = await StartAsync();
        var server = rig.Server;
        var admin = rig.Signed.Access;
        var container = await FindBackupAsync(server, admin, 101);
        var vm = await FindBackupAsync(server, admin, 100);

        var listing = await GetJsonAsync(server, admin, Url("", container, "root.pxar.didx/etc"));
        Assert.Equal(
            ["network directory", "hostname file", "hosts file", "localtime other"],
            listing
                .GetProperty("entries")
                .EnumerateArray()
                .Select(e => $"{e.GetProperty("name")} {e.GetProperty("kind")}")
        );

        using var file = await GetAsync(server, admin, Url("/content", container, "root.pxar.didx/etc/hostname"));
        Assert.Equal("pihole\n", await file.Content.ReadAsStringAsync(Cancellation));
        Assert.Equal("hostname", file.Content.Headers.ContentDisposition?.FileNameStar);

        using var empty = await GetAsync(server, admin, Url("/content", container, "root.pxar.didx/root/.hushlogin"));
        Assert.Equal((HttpStatusCode.OK, 0L), (empty.StatusCode, empty.Content.Headers.ContentLength));

        var disks = await GetJsonAsync(server, admin, $"{Files}?volume={Uri.EscapeDataString(vm)}");
        var disk = disks.GetProperty("entries")[0].GetProperty("name").GetString()!;
        using var directory = await GetAsync(server, admin, Url("/content", vm, $"/{disk}/part/1/home"));
        await using var zip = new ZipArchive(await directory.Content.ReadAsStreamAsync(Cancellation));
        Assert.Equal("home/admin/Résumé 2025.txt", Assert.Single(zip.Entries).FullName);

        (string Url, HttpStatusCode Status, string Code)[] refusals =
        [
            (Url("/content", container, "root.pxar.didx/etc/nothing"), HttpStatusCode.NotFound, "FILE_UNKNOWN"),
            (Url("/content", vm, disk), HttpStatusCode.BadRequest, "FILE_NOT_DOWNLOADABLE"),
            (
                Url("", "local:backup/vzdump-lxc-101.tar.zst", "/"),
                HttpStatusCode.BadRequest,
                "FILE_RESTORE_UNSUPPORTED"
            ),
            (Url("", "other:backup/ct/101/x", "/"), HttpStatusCode.NotFound, "STORAGE_UNKNOWN"),
            (Url("", "pbs", "/"), HttpStatusCode.BadRequest, "VOLUME_INVALID"),
            (Url("", "pbs:backup/ct/101/2001-01-01T00:00:00Z", "/"), HttpStatusCode.BadGateway, "PROXMOX_FAILED"),
        ];
        foreach (var (url, status, code) in refusals)
        {
            using var refused = await GetAsync(server, admin, url);
            await ProblemResponse.AssertAsync(status, code, refused);
        }

        const string Events = "/api/events?type=file-restore.download";
        Assert.Contains(
            $"admin requested a download from backup {container}: /root.pxar.didx/etc/hostname",
            (await GetJsonAsync(server, admin, Events)).ToString(),
            StringComparison.Ordinal
        );
        await server.AddAccountAsync("operator", AccountRole.Operator, "some password");
        var operatorToken = (await server.SignInAsync("operator", "some password")).Access;
        Assert.DoesNotContain(
            "hostname",
            (await GetJsonAsync(server, operatorToken, Events)).ToString(),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Backup_contents_need_a_password_from_the_last_ten_minutes()
    {
        await using var server = await TestServer.StartAsync();
        var admin = (await server.SignInAsync()).Access;
        (HttpMethod Method, string Path)[] requests =
        [
            (HttpMethod.Get, Files),
            (HttpMethod.Get, $"{Files}/content"),
            (HttpMethod.Post, "/api/host-config/nodes/lab/pve1"),
            (HttpMethod.Delete, "/api/host-config/nodes/lab/pve1"),
            (HttpMethod.Get, "/api/host-config/versions/1/changes"),
            (HttpMethod.Get, "/api/host-config/versions/1/archive"),
        ];
        server.Time.Advance(TimeSpan.FromMinutes(RecentAuthenticationFilter.MaxAgeMinutes) + TimeSpan.FromSeconds(1));

        foreach (var (method, path) in requests)
        {
            using var refused = await server.SendAsync(method, path, admin);
            await ProblemResponse.AssertAsync(HttpStatusCode.Forbidden, "PASSWORD_NEEDED", refused);
        }

        using var confirmed = await server.SendAsync(
            HttpMethod.Post,
            "/api/auth/confirm",
            new { password = TestServer.Password },
            admin
        );
        Assert.Equal(HttpStatusCode.NoContent, confirmed.StatusCode);
        foreach (var (method, path) in requests)
        {
            using var allowed = await server.SendAsync(method, path, admin);
            Assert.Equal(HttpStatusCode.NotFound, allowed.StatusCode);
        }
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_file_that_Proxmox_cannot_extract_is_an_error_and_not_an_empty_download()
    {
        await using var rig = await StartAsync();
        await rig.Simulators[^1]
            .AddFaultAsync(
                "backups-stored",
                "pbs",
                new Dictionary<string, string>
                {
                    ["vmid"] = "101",
                    ["ages"] = "1",
                    ["verification"] = "failed",
                },
                Cancellation
            );
        var damaged = await FindBackupAsync(rig.Server, rig.Signed.Access, 101);

        foreach (var path in new[] { "root.pxar.didx/etc/hostname", "root.pxar.didx/etc" })
        {
            using var response = await GetAsync(rig.Server, rig.Signed.Access, Url("/content", damaged, path));
            await ProblemResponse.AssertAsync(HttpStatusCode.BadGateway, "FILE_RESTORE_FAILED", response);
            Assert.Null(response.Content.Headers.ContentDisposition);
        }
    }

    /// <summary>Starts a server with a cluster that has a Proxmox Backup Server storage.</summary>
    private static async Task<ClusterRig> StartAsync()
    {
        var rig = await ClusterRig.StartAsync();
        var simulator = await SimulatorHost.StartAsync(
            new()
            {
                Scenario = "homelab",
                Listen = new(IPAddress.Loopback, 0),
                UnauthorizedDelay = TimeSpan.Zero,
                KeepAliveTimeout = TestTimeout.Hang,
            },
            rig.Server.Time,
            Cancellation
        );
        rig.Simulators.Add(simulator);
        var cluster = await rig.AddAsync("home", simulator);
        await rig.WaitForViewAsync(cluster, view => view.Storages.Any(storage => storage.Name == "pbs"));
        return rig;
    }

    private static async Task<string> FindBackupAsync(TestServer server, string bearer, int vmid) =>
        (await GetJsonAsync(server, bearer, $"/api/clusters/home/guests/{vmid}/backups"))
            .GetProperty("items")
            .EnumerateArray()
            .Select(item => item.GetProperty("volume").GetString()!)
            .First(volume => volume.StartsWith("pbs:", StringComparison.Ordinal));

    private static string Url(string endpoint, string volume, string path) =>
        $"{Files}{endpoint}?volume={Uri.EscapeDataString(volume)}"
        + $"&path={Uri.EscapeDataString(Convert.ToBase64String(Encoding.UTF8.GetBytes(path)))}";

    private static Task<HttpResponseMessage> GetAsync(TestServer server, string bearer, string url) =>
        server.SendAsync(HttpMethod.Get, url, bearer);

    private static async Task<JsonElement> GetJsonAsync(TestServer server, string bearer, string url)
    {
        using var response = await GetAsync(server, bearer, url);
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        return await response.Content.ReadFromJsonAsync<JsonElement>(Cancellation);
    }
}
