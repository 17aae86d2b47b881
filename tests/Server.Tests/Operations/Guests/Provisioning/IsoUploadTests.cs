using System.IO.Pipelines;
using System.Net;
using System.Security.Cryptography;
using System.Text.Json;
using Jarvis.Server.Tests.Integrations.Clusters;

namespace Jarvis.Server.Tests.Operations.Guests;

public sealed class IsoUploadTests(SharedServers shared) : IClassFixture<SharedServers>
{
    private static readonly byte[] Content = RandomNumberGenerator.GetBytes(700_001);
    private static readonly TimeSpan Step = TimeSpan.FromMilliseconds(500);

    [Fact]
    [CoversTools("upload_iso")]
    public async Task The_file_arrives_intact_and_is_never_replaced()
    {
        var rig = await shared.GetToolRigAsync();
        var (id, run) = await StartAsync(rig, "intact.iso", Convert.ToHexString(SHA256.HashData(Content)));

        await SendAsync(rig, id, new MemoryStream(Content));

        var result = (await rig.WaitForSuccessAsync(run)).GetProperty("result");
        Assert.Equal("local:iso/intact.iso", result.GetProperty("volume").GetString());
        Assert.Equal(Content.Length, await GetSizeAsync(rig, "intact.iso"));
        await rig.AssertRefusedAsync("upload_iso", CreateArgs(id, "intact.iso", 1), "already has intact.iso");
    }

    [Theory]
    [InlineData("short.iso", -1, false, "did not arrive completely")]
    [InlineData("long.iso", 1, false, "did not arrive completely")]
    [InlineData("damaged.iso", 0, true, "checksum")]
    public async Task A_wrong_size_or_checksum_saves_nothing(
        string name,
        int extraBytes,
        bool hasChecksum,
        string error
    )
    {
        var rig = await shared.GetToolRigAsync();
        var (id, run) = await StartAsync(rig, name, hasChecksum ? new string('a', 64) : null);

        await SendAsync(rig, id, new MemoryStream(new byte[Content.Length + extraBytes]));

        await AssertFailsAsync(rig, run, error);
        Assert.Null(await GetSizeAsync(rig, name));
    }

    [Fact]
    public async Task Cancelling_reports_the_progress_so_far_and_saves_nothing()
    {
        var rig = await shared.GetToolRigAsync();
        var (id, run) = await StartAsync(rig, "cancelled.iso");
        var pipe = new Pipe();
        var sending = SendAsync(rig, id, pipe.Reader.AsStream());
        await pipe.Writer.WriteAsync(Content.AsMemory(0, 350_000), ToolRig.Cancellation);
        var path = $"/api/tools/runs/{run.GetProperty("auditId")}";
        while (
            (await rig.Cluster.RequestAsync(path)).GetProperty("progress")
                is not { ValueKind: JsonValueKind.Object } progress
            || progress.GetProperty("share").GetDouble() < 0.4
        )
        {
            await rig.TickAsync();
        }

        await AssertFailsAsync(rig, (await StartAsync(rig, "cancelled.iso")).Run, "already being uploaded");
        await rig.SendAsync("", path: $"{path}/cancel");
        var ended = await rig.WaitForRunAsync(run, Step);
        await pipe.Writer.CompleteAsync();
        await sending;

        Assert.NotEqual("completed", ended.GetProperty("outcome").GetString());
        Assert.Null(await GetSizeAsync(rig, "cancelled.iso"));
    }

    [Fact]
    public async Task A_file_that_appears_during_the_upload_is_kept()
    {
        var rig = await shared.GetToolRigAsync();
        var (id, run) = await StartAsync(rig, "raced.iso");
        await rig.RunInProxmoxAsync(
            "/nodes/pve1/storage/local/download-url",
            ("content", "iso"),
            ("filename", "raced.iso"),
            ("url", "https://mirror.example/raced.iso")
        );
        var size = await GetSizeAsync(rig, "raced.iso");

        await SendAsync(rig, id, new MemoryStream(Content));

        await AssertFailsAsync(rig, run, "already has raced.iso");
        Assert.Equal(size, await GetSizeAsync(rig, "raced.iso"));
    }

    [Theory]
    [InlineData("../etc/a.iso", 1, "The file name must")]
    [InlineData("a\".iso", 1, "The file name must")]
    [InlineData("setup.exe", 1, "must end in .iso or .img")]
    [InlineData("a.iso", 0, "The file is empty")]
    [InlineData("a.iso", (64L << 30) + 1, "limit of 64 GiB")]
    public async Task Invalid_files_are_refused(string name, long size, string reason) =>
        await (await shared.GetToolRigAsync()).AssertRefusedAsync(
            "upload_iso",
            CreateArgs(new('a', 32), name, size),
            reason
        );

    [Fact]
    public async Task A_full_storage_is_refused_before_the_transfer()
    {
        await using var rig = await ActionTestSupport.StartAsync(new() { Scenario = "homelab" });
        var args = new
        {
            node = "pico",
            storage = "local",
            file_name = "a.iso",
            upload = new string('a', 32),
            size = 60L << 30,
        };

        await rig.AssertRefusedAsync("upload_iso", args, "free, and the file has 60 GiB");
    }

    [Fact]
    public async Task A_missing_privilege_is_named_before_the_transfer()
    {
        await using var rig = new ToolRig { Cluster = await ClusterRig.StartAsync() };
        var host = await rig.Cluster.SimulateAsync(1);
        await rig.Cluster.AddAsync("lab", host, await ToolPrivilegeTests.CreateTokenAsync(host, "PVEAuditor"));

        await rig.AssertRefusedAsync(
            "upload_iso",
            CreateArgs(new('a', 32), "a.iso", 1),
            "`pveum role add JarvisDownloads --privs Datastore.AllocateTemplate ; "
                + "pveum role modify JarvisDownloads --privs Datastore.AllocateTemplate --append 1 ; "
                + "pveum acl modify / --roles JarvisDownloads --users root@pam --tokens 'root@pam!watch'`"
        );
    }

    private static object CreateArgs(string id, string name, long size, string? checksum = null) =>
        new
        {
            node = "pve1",
            storage = "local",
            file_name = name,
            upload = id,
            size,
            checksum,
        };

    private static async Task<(string Id, JsonElement Run)> StartAsync(
        ToolRig rig,
        string name,
        string? checksum = null
    )
    {
        var id = RandomNumberGenerator.GetHexString(32);
        var (status, run) = await rig.CallAsync(
            "upload_iso",
            CreateArgs(id, name, Content.Length, checksum),
            respondAsync: true
        );
        Assert.True(status is HttpStatusCode.OK, run.ToString());
        return (id, run);
    }

    private static async Task SendAsync(ToolRig rig, string id, Stream content)
    {
        var path = $"/api/files/uploads/{id}";
        while (!(await rig.Cluster.RequestAsync(path)).GetBoolean())
        {
            await rig.TickAsync();
        }

        using var request = new HttpRequestMessage(HttpMethod.Put, path) { Content = new StreamContent(content) };
        request.Headers.Authorization = new("Bearer", rig.Cluster.Signed.Access);
        using var response = await rig.Cluster.Server.Http.SendAsync(request, ToolRig.Cancellation);
        Assert.Equal(HttpStatusCode.NoContent, response.StatusCode);
    }

    private static async Task AssertFailsAsync(ToolRig rig, JsonElement run, string error)
    {
        var ended = await rig.WaitForRunAsync(run, Step);
        Assert.Equal("failed", ended.GetProperty("outcome").GetString());
        Assert.Contains(error, ended.GetProperty("why").GetString(), StringComparison.Ordinal);
    }

    private static async Task<long?> GetSizeAsync(ToolRig rig, string name) =>
        (await rig.GetFromProxmoxAsync("/nodes/pve1/storage/local/content?content=iso"))
            .EnumerateArray()
            .Where(volume => volume.GetProperty("volid").GetString() == $"local:iso/{name}")
            .Select(volume => (long?)volume.GetProperty("size").GetInt64())
            .SingleOrDefault();
}
