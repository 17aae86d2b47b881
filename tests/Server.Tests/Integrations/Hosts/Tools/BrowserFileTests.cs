using System.Net;
using System.Net.Http.Headers;
using System.Security.Cryptography;
using System.Text.Json;
using Jarvis.Platform.Auth;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Integrations.Hosts;

/// <summary>Uploads and downloads between a browser and a real SSH host.</summary>
[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class BrowserFileTests
{
    private const string Id = "0123456789abcdef0123456789abcdef";
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);
    private static readonly byte[] Content = RandomNumberGenerator.GetBytes(3_000_001);

    [Fact]
    [CoversTools("upload_file")]
    public async Task Upload_is_accepted_only_after_approval_with_the_keyword()
    {
        await using var rig = await HostRig.StartAsync();
        var folder = CreateFolder(rig);
        await File.WriteAllTextAsync($"{folder}/a b.bin", "there before", ToolRig.Cancellation);
        Assert.Equal(HttpStatusCode.NotFound, await UploadAsync(rig, Content));

        var (status, waiting) = await rig.Tools.CallAsync(
            "upload_file",
            new
            {
                node = "pve1",
                path = $"{folder}/a b.bin",
                upload = Id,
                size = Content.Length,
            }
        );
        Assert.Equal(HttpStatusCode.Accepted, status);
        Assert.Contains(
            "3,000,001 bytes",
            waiting.GetProperty("approval").GetProperty("plan").GetProperty("summary").GetString(),
            StringComparison.Ordinal
        );
        Assert.Equal(HttpStatusCode.NotFound, await UploadAsync(rig, Content));
        Assert.Equal(["a b.bin"], Directory.GetFileSystemEntries(folder).Select(Path.GetFileName));

        var running = rig.ApproveAsync(
            "upload_file",
            new
            {
                node = "pve1",
                path = $"{folder}/a b.bin",
                upload = Id,
                size = Content.Length,
            }
        );
        Assert.Equal(HttpStatusCode.NoContent, await UploadWhenReadyAsync(rig, Content, running));
        var (_, answer) = await running;
        Assert.True(answer.GetProperty("outcome").GetString() == "completed", answer.ToString());
        Assert.Equal(
            ($"{folder}/a b (1).bin", Convert.ToHexStringLower(SHA256.HashData(Content))),
            (
                answer.GetProperty("result").GetProperty("path").GetString(),
                answer.GetProperty("result").GetProperty("sha256").GetString()
            )
        );
        Assert.Equal(Content, await File.ReadAllBytesAsync($"{folder}/a b (1).bin", ToolRig.Cancellation));
    }

    [Theory]
    [InlineData("more", "larger than")]
    [InlineData("less", "instead of")]
    [InlineData("nothing", "did not send the file")]
    public async Task Missing_or_wrongly_sized_upload_leaves_no_file(string scenario, string reason)
    {
        await using var rig = await HostRig.StartAsync();
        var folder = CreateFolder(rig);
        var running = rig.ApproveAsync(
            "upload_file",
            new
            {
                node = "pve1",
                path = $"{folder}/file",
                upload = Id,
                size = scenario == "more" ? Content.Length - 1 : Content.Length + 1,
            },
            step: TimeSpan.FromSeconds(scenario == "nothing" ? 1 : 0)
        );
        if (scenario != "nothing")
        {
            await UploadWhenReadyAsync(rig, Content, running);
        }

        var (_, answer) = await running;
        Assert.True(answer.GetProperty("outcome").GetString() == "failed", answer.ToString());
        Assert.Contains(reason, answer.GetProperty("why").GetString(), StringComparison.Ordinal);
        Assert.Empty(Directory.GetFileSystemEntries(folder));
    }

    [Fact]
    [CoversTools("export_file")]
    public async Task Export_sends_the_whole_file_or_explains_the_failure()
    {
        await using var rig = await HostRig.StartAsync();
        var folder = CreateFolder(rig);
        await File.WriteAllBytesAsync($"{folder}/größe 1.bin", Content, ToolRig.Cancellation);
        await File.WriteAllTextAsync($"{folder}/empty", "", ToolRig.Cancellation);
        File.CreateSymbolicLink($"{folder}/soft", "/etc/shadow");

        using var download = await ExportAsync(rig, $"{folder}/größe 1.bin");
        Assert.Equal(
            (HttpStatusCode.OK, "größe 1.bin"),
            (download.StatusCode, download.Content.Headers.ContentDisposition!.FileNameStar)
        );
        Assert.Equal(Content, await download.Content.ReadAsByteArrayAsync(ToolRig.Cancellation));
        using var empty = await ExportAsync(rig, $"{folder}/empty");
        Assert.Equal(
            (HttpStatusCode.OK, ""),
            (empty.StatusCode, await empty.Content.ReadAsStringAsync(ToolRig.Cancellation))
        );

        foreach (
            var (path, code, reason) in new[]
            {
                ("/etc/shadow", "DENY_PATH", "secret"),
                ($"{folder}/soft", "EXPORT_FAILED", "/etc/shadow"),
                (folder, "EXPORT_FAILED", "is a directory, not a file"),
                ($"{folder}/nowhere", "EXPORT_FAILED", "No such file"),
            }
        )
        {
            using var refused = await ExportAsync(rig, path);
            var problem = JsonElement.Parse(await refused.Content.ReadAsStringAsync(ToolRig.Cancellation));
            Assert.Equal(code, problem.GetProperty("code").GetString());
            Assert.Contains(reason, problem.GetProperty("detail").GetString(), StringComparison.Ordinal);
        }

        Assert.Contains(
            "Only a browser",
            await rig.Tools.GetErrorAsync("export_file", new { node = "pve1", path = $"{folder}/empty" }),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_viewer_gets_the_password_in_a_file_neither_by_a_download_nor_by_an_offset()
    {
        await using var rig = await HostRig.StartAsync();
        var server = rig.Tools.Cluster.Server;
        var path = $"{CreateFolder(rig)}/app.conf";
        await File.WriteAllTextAsync(path, "password: hunter2-hunter2\nport: 8080\n", ToolRig.Cancellation);
        await server.AddAccountAsync("vera", AccountRole.Viewer, TestServer.Password);
        var viewer = (await server.SignInAsync("vera")).Access;

        using var download = await server.SendAsync(
            HttpMethod.Post,
            "/api/files/export",
            new { node = "pve1", path },
            viewer
        );
        var rest = await rig.Tools.ReadAsync(
            "read_file",
            new
            {
                node = "pve1",
                path,
                from = 10,
            },
            viewer
        );

        Assert.Equal(HttpStatusCode.Forbidden, download.StatusCode);
        Assert.Equal("[redacted]\nport: 8080\n", rest.GetProperty("text").GetString());
    }

    private static string CreateFolder(HostRig rig) =>
        Directory.CreateDirectory(Path.Combine(rig.Host.StubFolder, "browser")).FullName;

    private static Task<HttpResponseMessage> ExportAsync(HostRig rig, string path) =>
        rig.Tools.WithClockAsync(
            rig.Tools.Cluster.RequestAsync(HttpMethod.Post, "/api/files/export", new { node = "pve1", path })
        );

    private static async Task<HttpStatusCode> UploadWhenReadyAsync(
        HostRig rig,
        byte[] content,
        Task<(JsonElement Plan, JsonElement Answer)> running
    )
    {
        while (true)
        {
            if (running.IsCompleted)
            {
                Assert.Fail($"The run ended before it was ready for the upload: {(await running).Answer}");
            }

            using var ready = await rig.Tools.Cluster.RequestAsync(HttpMethod.Get, $"/api/files/uploads/{Id}");
            if (await ready.Content.ReadAsStringAsync(ToolRig.Cancellation) == "true")
            {
                return await UploadAsync(rig, content);
            }

            await Task.Delay(PollInterval, TimeProvider.System, ToolRig.Cancellation);
        }
    }

    private static async Task<HttpStatusCode> UploadAsync(HostRig rig, byte[] content)
    {
        using var request = new HttpRequestMessage(HttpMethod.Put, $"/api/files/uploads/{Id}")
        {
            Content = new ByteArrayContent(content),
        };
        request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", rig.Tools.Cluster.Signed.Access);
        request.Headers.ExpectContinue = true;
        using var answer = await rig.Tools.Cluster.Server.Http.SendAsync(request, ToolRig.Cancellation);
        return answer.StatusCode;
    }
}
