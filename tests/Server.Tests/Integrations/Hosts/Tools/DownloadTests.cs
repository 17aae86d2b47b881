using System.Globalization;
using System.Security.Cryptography;
using Jarvis.Server.Tests.Operations;
using Jarvis.Server.Tests.Platform.WebAccess;
using Microsoft.AspNetCore.Http;

namespace Jarvis.Server.Tests.Integrations.Hosts;

/// <summary>Downloads from a real web server to a real SSH host.</summary>
[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class DownloadTests
{
    private static readonly byte[] Image = RandomNumberGenerator.GetBytes(1_500_001);
    private static readonly string Hash = Convert.ToHexStringLower(SHA256.HashData(Image));

    [Fact]
    [CoversTools("download_file")]
    public async Task Download_is_saved_intact_under_an_unused_name()
    {
        await using var web = await FakeWebServer.StartAsync();
        await using var rig = await HostRig.StartAsync(web);
        var folder = CreateFolder(rig);
        web.Handlers["/iso"] = http => http.Response.Body.WriteAsync(Image, ToolRig.Cancellation).AsTask();
        await File.WriteAllTextAsync($"{folder}/small.iso", "there before", ToolRig.Cancellation);

        var (_, plan) = await rig.Tools.CallAsync(
            "download_file",
            new
            {
                url = web.Url("/iso"),
                node = "pve1",
                path = $"{folder}/small.iso",
            },
            dryRun: true
        );
        Assert.Contains(
            "small (1).iso",
            plan.GetProperty("plan").GetProperty("summary").GetString(),
            StringComparison.Ordinal
        );
        Assert.Empty(web.Lookups);

        foreach (var name in new[] { "small (1).iso", "small (2).iso" })
        {
            var answer = await rig.RunAsync(
                "download_file",
                new
                {
                    url = web.Url("/iso"),
                    node = "pve1",
                    path = $"{folder}/small.iso",
                    sha256 = Hash.ToUpperInvariant(),
                }
            );
            Assert.True(answer.GetProperty("outcome").GetString() == "completed", answer.ToString());
            Assert.Equal(
                ($"{folder}/{name}", Hash),
                (
                    answer.GetProperty("result").GetProperty("path").GetString(),
                    answer.GetProperty("result").GetProperty("sha256").GetString()
                )
            );
            Assert.Equal(Image, await File.ReadAllBytesAsync($"{folder}/{name}", ToolRig.Cancellation));
        }

        Assert.Equal("there before", await File.ReadAllTextAsync($"{folder}/small.iso", ToolRig.Cancellation));
    }

    [Fact]
    public async Task Interrupted_download_resumes_only_if_the_file_is_unchanged()
    {
        await using var web = await FakeWebServer.StartAsync();
        await using var rig = await HostRig.StartAsync(web);
        var folder = CreateFolder(rig);
        List<string> ranges = [];
        foreach (var fileChanges in new[] { false, true })
        {
            ranges.Clear();
            web.Handlers["/iso"] = async http =>
            {
                ranges.Add(http.Request.Headers.Range.ToString());
                http.Response.Headers.ETag = fileChanges ? $"\"v{ranges.Count}\"" : "\"v1\"";
                var from =
                    !fileChanges && http.Request.Headers.IfRange == "\"v1\""
                        ? int.Parse(
                            http.Request.Headers.Range.ToString()["bytes=".Length..^1],
                            CultureInfo.InvariantCulture
                        )
                        : 0;
                http.Response.ContentLength = Image.Length - from;
                if (from > 0)
                {
                    (http.Response.StatusCode, http.Response.Headers.ContentRange) = (
                        206,
                        $"bytes {from}-{Image.Length - 1}/{Image.Length}"
                    );
                }

                var end = ranges.Count < 3 ? Math.Min(Image.Length, from + 500_000) : Image.Length;
                await http.Response.Body.WriteAsync(Image.AsMemory(from, end - from), ToolRig.Cancellation);
            };
            var answer = await rig.RunAsync(
                "download_file",
                new
                {
                    url = web.Url("/iso"),
                    node = "pve1",
                    path = $"{folder}/{(fileChanges ? "changed" : "same")}",
                }
            );

            if (fileChanges)
            {
                Assert.Contains("cannot be resumed", answer.GetProperty("why").GetString(), StringComparison.Ordinal);
            }
            else
            {
                Assert.Equal((Hash, 3), (answer.GetProperty("result").GetProperty("sha256").GetString(), ranges.Count));
            }
        }

        Assert.Equal(["same"], Directory.GetFileSystemEntries(folder).Select(Path.GetFileName));
    }

    [Theory]
    [InlineData("/other", "instead of " + "0000000000000000000000000000000000000000000000000000000000000000")]
    [InlineData("/gone", "HTTP 404")]
    [InlineData("/short", "was interrupted")]
    [InlineData("/slow", "is too slow")]
    [InlineData("/silent", "did not respond")]
    public async Task Failed_download_leaves_no_file(string path, string reason)
    {
        await using var web = await FakeWebServer.StartAsync();
        await using var rig = await HostRig.StartAsync(web);
        var folder = CreateFolder(rig);
        web.Handlers["/other"] = http => http.Response.WriteAsync("another file", ToolRig.Cancellation);
        web.Handlers["/short"] = async http =>
        {
            http.Response.ContentLength = 100;
            await http.Response.WriteAsync("less", ToolRig.Cancellation);
        };
        web.Handlers["/slow"] = async http =>
        {
            while (!http.RequestAborted.IsCancellationRequested)
            {
                await http.Response.WriteAsync(".", http.RequestAborted);
                await Task.Delay(TimeSpan.FromSeconds(1), rig.Tools.Cluster.Server.Time, http.RequestAborted);
            }
        };
        web.Handlers["/silent"] = http =>
            Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, http.RequestAborted);

        var (_, answer) = await rig.Tools.CallAsync(
            "download_file",
            new
            {
                url = web.Url(path),
                node = "pve1",
                path = $"{folder}/file",
                sha256 = new string('0', 64),
            },
            respondAsync: true
        );
        answer = await rig.Tools.WaitForRunAsync(answer, TimeSpan.FromSeconds(1));

        Assert.True(answer.GetProperty("outcome").GetString() == "failed", answer.ToString());
        Assert.Contains(reason, answer.GetProperty("why").GetString(), StringComparison.Ordinal);
        Assert.Empty(Directory.GetFileSystemEntries(folder));
    }

    private static string CreateFolder(HostRig rig) =>
        Directory.CreateDirectory(Path.Combine(rig.Host.StubFolder, "downloads")).FullName;
}
