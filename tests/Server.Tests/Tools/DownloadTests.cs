using System.Globalization;
using System.Security.Cryptography;
using Microsoft.AspNetCore.Http;

namespace Jarvis.Server.Tests.Tools;

/// <summary>Files that come from a real web server to a real host.</summary>
[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class DownloadTests
{
    private static readonly byte[] Image = RandomNumberGenerator.GetBytes(1_500_001);
    private static readonly string Hash = Convert.ToHexStringLower(SHA256.HashData(Image));

    [Fact]
    [Drives("download_file")]
    public async Task A_file_arrives_whole_under_a_free_name()
    {
        await using var web = await WebSource.StartAsync();
        await using var rig = await HostRig.StartAsync(web);
        var folder = Folder(rig);
        web.Files["/iso"] = http => http.Response.Body.WriteAsync(Image, ToolRig.Stop).AsTask();
        await File.WriteAllTextAsync($"{folder}/small.iso", "there before", ToolRig.Stop);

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
        Assert.Empty(web.Asked);

        foreach (var name in new[] { "small (1).iso", "small (2).iso" })
        {
            var answer = await rig.DoAsync(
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
            Assert.Equal(Image, await File.ReadAllBytesAsync($"{folder}/{name}", ToolRig.Stop));
        }

        Assert.Equal("there before", await File.ReadAllTextAsync($"{folder}/small.iso", ToolRig.Stop));
    }

    [Fact]
    public async Task What_breaks_off_goes_on_where_it_was_if_it_is_the_same_file()
    {
        await using var web = await WebSource.StartAsync();
        await using var rig = await HostRig.StartAsync(web);
        var folder = Folder(rig);
        List<string> ranges = [];
        foreach (var changes in new[] { false, true })
        {
            ranges.Clear();
            web.Files["/iso"] = async http =>
            {
                ranges.Add(http.Request.Headers.Range.ToString());
                http.Response.Headers.ETag = changes ? $"\"v{ranges.Count}\"" : "\"v1\"";
                var from =
                    !changes && http.Request.Headers.IfRange == "\"v1\""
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
                await http.Response.Body.WriteAsync(Image.AsMemory(from, end - from), ToolRig.Stop);
            };
            var answer = await rig.DoAsync(
                "download_file",
                new
                {
                    url = web.Url("/iso"),
                    node = "pve1",
                    path = $"{folder}/{(changes ? "changed" : "same")}",
                }
            );

            if (changes)
            {
                Assert.Contains(
                    "no rest of the same file",
                    answer.GetProperty("why").GetString(),
                    StringComparison.Ordinal
                );
            }
            else
            {
                Assert.Equal((Hash, 3), (answer.GetProperty("result").GetProperty("sha256").GetString(), ranges.Count));
            }
        }

        Assert.Equal(["same"], Directory.GetFileSystemEntries(folder).Select(Path.GetFileName));
    }

    [Theory]
    [InlineData("/other", "not " + "0000000000000000000000000000000000000000000000000000000000000000")]
    [InlineData("/gone", "HTTP 404")]
    [InlineData("/short", "broke off")]
    [InlineData("/slow", "sends too slowly")]
    [InlineData("/silent", "does not answer")]
    public async Task What_is_not_as_it_should_be_leaves_nothing(string path, string why)
    {
        await using var web = await WebSource.StartAsync();
        await using var rig = await HostRig.StartAsync(web);
        var folder = Folder(rig);
        web.Files["/other"] = http => http.Response.WriteAsync("another file", ToolRig.Stop);
        web.Files["/short"] = async http =>
        {
            http.Response.ContentLength = 100;
            await http.Response.WriteAsync("less", ToolRig.Stop);
        };
        web.Files["/slow"] = async http =>
        {
            while (!http.RequestAborted.IsCancellationRequested)
            {
                await http.Response.WriteAsync(".", http.RequestAborted);
                await Task.Delay(TimeSpan.FromMilliseconds(20), TimeProvider.System, http.RequestAborted);
            }
        };
        web.Files["/silent"] = http => Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, http.RequestAborted);

        var (_, answer) = await rig.Tools.CallAsync(
            "download_file",
            new
            {
                url = web.Url(path),
                node = "pve1",
                path = $"{folder}/file",
                sha256 = new string('0', 64),
            },
            follows: true
        );
        // Only what is too slow has to wait for the clock; the others must not be late by it.
        answer = await rig.Tools.EndedAsync(
            answer,
            path is "/slow" or "/silent" ? TimeSpan.FromSeconds(1) : TimeSpan.FromMilliseconds(10)
        );

        Assert.True(answer.GetProperty("outcome").GetString() == "failed", answer.ToString());
        Assert.Contains(why, answer.GetProperty("why").GetString(), StringComparison.Ordinal);
        Assert.Empty(Directory.GetFileSystemEntries(folder));
    }

    private static string Folder(HostRig rig) =>
        Directory.CreateDirectory(Path.Combine(rig.Host.Programs, "downloads")).FullName;
}
