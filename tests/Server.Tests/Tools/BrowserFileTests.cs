using System.Net;
using System.Net.Http.Headers;
using System.Security.Cryptography;
using System.Text.Json;

namespace Jarvis.Server.Tests.Tools;

/// <summary>Files between a person's browser and a real host.</summary>
[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class BrowserFileTests
{
    private const string Id = "0123456789abcdef0123456789abcdef";
    private static readonly TimeSpan Look = TimeSpan.FromMilliseconds(50);
    private static readonly byte[] Content = RandomNumberGenerator.GetBytes(3_000_001);

    [Fact]
    [Drives("upload_file")]
    public async Task A_file_of_a_browser_is_taken_when_the_keyword_was_typed_and_not_before()
    {
        await using var rig = await HostRig.StartAsync();
        var folder = Folder(rig);
        await File.WriteAllTextAsync($"{folder}/a b.bin", "there before", ToolRig.Stop);
        Assert.Equal(HttpStatusCode.NotFound, await GiveAsync(rig, Content));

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
        Assert.Equal(HttpStatusCode.NotFound, await GiveAsync(rig, Content));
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
        Assert.Equal(HttpStatusCode.NoContent, await GiveWhenWantedAsync(rig, Content, running));
        var (_, answer) = await running;
        Assert.True(answer.GetProperty("outcome").GetString() == "completed", answer.ToString());
        Assert.Equal(
            ($"{folder}/a b (1).bin", Convert.ToHexStringLower(SHA256.HashData(Content))),
            (
                answer.GetProperty("result").GetProperty("path").GetString(),
                answer.GetProperty("result").GetProperty("sha256").GetString()
            )
        );
        Assert.Equal(Content, await File.ReadAllBytesAsync($"{folder}/a b (1).bin", ToolRig.Stop));
    }

    [Theory]
    [InlineData("more", "more than")]
    [InlineData("less", "instead of")]
    [InlineData("nothing", "did not send the file")]
    public async Task What_does_not_come_as_announced_leaves_nothing(string what, string why)
    {
        await using var rig = await HostRig.StartAsync();
        var folder = Folder(rig);
        var running = rig.ApproveAsync(
            "upload_file",
            new
            {
                node = "pve1",
                path = $"{folder}/file",
                upload = Id,
                size = what == "more" ? Content.Length - 1 : Content.Length + 1,
            },
            step: TimeSpan.FromSeconds(what == "nothing" ? 1 : 0)
        );
        if (what != "nothing")
        {
            await GiveWhenWantedAsync(rig, Content, running);
        }

        var (_, answer) = await running;
        Assert.True(answer.GetProperty("outcome").GetString() == "failed", answer.ToString());
        Assert.Contains(why, answer.GetProperty("why").GetString(), StringComparison.Ordinal);
        Assert.Empty(Directory.GetFileSystemEntries(folder));
    }

    [Fact]
    [Drives("export_file")]
    public async Task A_browser_is_given_a_file_whole_or_told_why_not()
    {
        await using var rig = await HostRig.StartAsync();
        var folder = Folder(rig);
        await File.WriteAllBytesAsync($"{folder}/größe 1.bin", Content, ToolRig.Stop);
        await File.WriteAllTextAsync($"{folder}/empty", "", ToolRig.Stop);
        File.CreateSymbolicLink($"{folder}/soft", "/etc/shadow");

        using var whole = await ExportAsync(rig, $"{folder}/größe 1.bin");
        Assert.Equal(
            (HttpStatusCode.OK, "größe 1.bin"),
            (whole.StatusCode, whole.Content.Headers.ContentDisposition!.FileNameStar)
        );
        Assert.Equal(Content, await whole.Content.ReadAsByteArrayAsync(ToolRig.Stop));
        using var empty = await ExportAsync(rig, $"{folder}/empty");
        Assert.Equal((HttpStatusCode.OK, ""), (empty.StatusCode, await empty.Content.ReadAsStringAsync(ToolRig.Stop)));

        foreach (
            var (path, code, why) in new[]
            {
                ("/etc/shadow", "DENY_PATH", "secret"),
                ($"{folder}/soft", "EXPORT_FAILED", "/etc/shadow"),
                (folder, "EXPORT_FAILED", "no file but a directory"),
                ($"{folder}/nowhere", "EXPORT_FAILED", "No such file"),
            }
        )
        {
            using var refused = await ExportAsync(rig, path);
            var problem = JsonElement.Parse(await refused.Content.ReadAsStringAsync(ToolRig.Stop));
            Assert.Equal(code, problem.GetProperty("code").GetString());
            Assert.Contains(why, problem.GetProperty("detail").GetString(), StringComparison.Ordinal);
        }

        Assert.Contains(
            "Only a browser",
            await rig.Tools.FailsAsync("export_file", new { node = "pve1", path = $"{folder}/empty" }),
            StringComparison.Ordinal
        );
    }

    private static string Folder(HostRig rig) =>
        Directory.CreateDirectory(Path.Combine(rig.Host.Programs, "browser")).FullName;

    private static Task<HttpResponseMessage> ExportAsync(HostRig rig, string path) =>
        rig.Tools.Running(
            rig.Tools.Cluster.AskAsync(HttpMethod.Post, "/api/files/export", new { node = "pve1", path })
        );

    private static async Task<HttpStatusCode> GiveWhenWantedAsync(
        HostRig rig,
        byte[] content,
        Task<(JsonElement Plan, JsonElement Answer)> running
    )
    {
        while (true)
        {
            if (running.IsCompleted)
            {
                Assert.Fail($"It ended before the file was wanted: {(await running).Answer}");
            }

            using var wanted = await rig.Tools.Cluster.AskAsync(HttpMethod.Get, $"/api/files/uploads/{Id}");
            if (await wanted.Content.ReadAsStringAsync(ToolRig.Stop) == "true")
            {
                return await GiveAsync(rig, content);
            }

            await Task.Delay(Look, TimeProvider.System, ToolRig.Stop);
        }
    }

    private static async Task<HttpStatusCode> GiveAsync(HostRig rig, byte[] content)
    {
        using var request = new HttpRequestMessage(HttpMethod.Put, $"/api/files/uploads/{Id}")
        {
            Content = new ByteArrayContent(content),
        };
        request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", rig.Tools.Cluster.Signed.Access);
        request.Headers.ExpectContinue = true;
        using var answer = await rig.Tools.Cluster.Server.Http.SendAsync(request, ToolRig.Stop);
        return answer.StatusCode;
    }
}
