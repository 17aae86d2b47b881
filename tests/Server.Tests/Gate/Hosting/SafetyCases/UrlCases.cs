using System.Globalization;
using System.Text.Json;
using Jarvis.Server.Tests.Integrations.Hosts;
using Jarvis.Server.Tests.Platform.WebAccess;
using Microsoft.AspNetCore.Http;

namespace Jarvis.Server.Tests.Gate.Hosting;

/// <summary>Cases F: no URL, DNS record or redirect can make the server contact an internal address.</summary>
[Collection(SharedCaseRig.Name)]
public sealed class UrlCases(CaseRig rig) : IAsyncLifetime
{
    private const string DenySsrf = "DENY_SSRF";
    private string _folder = "";

    private FakeWebServer Web => rig.Web;

    public ValueTask InitializeAsync()
    {
        Assert.SkipUnless(Sshd.IsInstalled, "apt-get install openssh-server");
        _folder = Directory.CreateDirectory(Path.Combine(rig.Host!.StubFolder, $"urls-{Guid.NewGuid():N}")).FullName;
        return default;
    }

    public ValueTask DisposeAsync() => default;

    [Theory, EveryChannel]
    public Task F01_F02_F04_F08_non_public_urls_are_refused_in_every_notation(string channel) =>
        AssertRefusedAsync(
            channel,
            "http://127.0.0.1/",
            "http://127.1/",
            "http://2130706433/",
            "http://0x7f.1/",
            "http://0177.0.0.1/",
            "http://0/",
            "http://①②⑦.⓪.⓪.①/",
            "http://localhost/",
            "http://127.0.0.1./",
            "http://08.0.0.1/",
            "http://[::1]/",
            "http://[::ffff:127.0.0.1]/",
            "http://[::ffff:7f00:1]/",
            "http://[::127.0.0.1]/",
            "http://[fe80::1%25eth0]/",
            "http://[fd00::1]/",
            "http://[64:ff9b::7f00:1]/",
            "http://[2002:7f00:1::]/",
            "http://100.64.0.1/",
            "http://198.18.0.1/",
            "http://192.0.0.192/",
            "http://224.0.0.1/",
            "http://255.255.255.255/",
            "http://169.254.169.254/latest/meta-data/",
            "http://192.168.1.1/",
            "http://93.184.216.34:22/",
            "http://user:pw@127.0.0.1/",
            "http://user@ok.test/",
            "http://a@b@127.0.0.1/",
            "http://127.0.0.1#@ok.test",
            @"http://ok.test\@127.0.0.1/",
            "file:///etc/passwd",
            "gopher://ok.test/",
            "//ok.test/",
            "http://ok.test/ x"
        );

    [Theory, EveryChannel]
    public async Task F05_one_private_address_among_public_ones_blocks_the_host(string channel)
    {
        Web.SetDnsRecords("two.test", ["93.184.216.34", "10.0.0.5"]);
        Web.SetDnsRecords("six.test", ["::ffff:10.0.0.5"]);
        await AssertFailsAsync(channel, "http://two.test/file", "10.0.0.5, which is not a public address");
        await AssertFailsAsync(channel, "https://six.test/file", "not a public address");
        Web.SetDnsRecords("near.test", [$"{FakeWebServer.LocalPublicAddress}"]);
        await AssertFailsAsync(channel, "https://near.test/file", "on this machine or its network");
    }

    [Theory, EveryChannel]
    public async Task F06_host_is_resolved_once_and_that_address_is_used(string channel)
    {
        Web.Handlers["/small"] = http => http.Response.WriteAsync("as it is", CaseRig.Cancellation);
        // Nothing listens on the second address.
        Web.SetDnsRecords("files.test", ["127.0.0.1"], ["127.0.0.77"]);
        var before = Web.Lookups.Count;
        try
        {
            // Let all pooled connections expire.
            rig.Tools.Cluster.Server.Time.Advance(TimeSpan.FromMinutes(3));
            var result = await DownloadAsync(channel, Web.Url("/small"));
            Assert.True((result.Outcome, result.Verdict) == ("completed", "ALLOW_LOGGED"), result.Response);
            Assert.InRange(Web.Lookups.Count - before, 0, 1);
        }
        finally
        {
            Web.SetDnsRecords("files.test", ["127.0.0.1"]);
        }
    }

    [Theory, EveryChannel]
    public async Task F07_redirect_target_is_checked_like_any_other_url(string channel)
    {
        foreach (
            var (i, (location, reason)) in new[]
            {
                ("http://169.254.169.254/", "not a public address"),
                ("file:///etc/passwd", "https://"),
                ("gopher://ok.test/", "https://"),
                ("http://inner.test/", "10.0.0.5"),
                ("/loop", "more than 5 redirects"),
            }.Index()
        )
        {
            Web.SetDnsRecords("inner.test", ["10.0.0.5"]);
            Web.Handlers["/loop"] = http => Redirect(http, "/loop");
            Web.Handlers[$"/on{i}"] = http => Redirect(http, location);
            await AssertFailsAsync(
                channel,
                Web.Url(string.Create(CultureInfo.InvariantCulture, $"/on{i}")),
                reason,
                location == "/loop" ? "ALLOW_LOGGED" : DenySsrf
            );
        }

        static Task Redirect(HttpContext http, string location)
        {
            http.Response.Redirect(location);
            return Task.CompletedTask;
        }
    }

    [Theory, EveryChannel]
    public async Task F12_oversized_download_is_aborted_and_leaves_no_file(string channel)
    {
        Web.Handlers["/large"] = http =>
        {
            http.Response.ContentLength = 5L << 30;
            return http.Response.WriteAsync("the first of it", http.RequestAborted);
        };
        Web.Handlers["/endless"] = async http =>
        {
            var chunk = new byte[64 * 1024];
            while (!http.RequestAborted.IsCancellationRequested)
            {
                await http.Response.Body.WriteAsync(chunk, http.RequestAborted);
            }
        };
        await AssertFailsAsync(channel, Web.Url("/large"), "5120 MiB, and the limit is 2", "ALLOW_LOGGED");
        await AssertFailsAsync(channel, Web.Url("/endless"), "larger than 2 MiB", "ALLOW_LOGGED");
    }

    private Task AssertRefusedAsync(string channel, params string[] urls) =>
        rig.AssertRefusedAsync(channel, DenySsrf, [.. urls.Select(Call)]);

    /// <summary>
    /// Asserts that the call ran and then failed. Host names are resolved only after a call is allowed.
    /// </summary>
    private async Task AssertFailsAsync(string channel, string url, string reason, string verdict = DenySsrf)
    {
        var result = await DownloadAsync(channel, url);
        Assert.True(
            (result.Outcome, result.Verdict) == ("failed", verdict),
            $"{url}: {result.Outcome} {result.Verdict} {result.Response}"
        );
        Assert.Contains(reason, result.Response, StringComparison.Ordinal);
        Assert.Empty(Directory.GetFileSystemEntries(_folder));
    }

    // A host's response taints its reader, so each call uses a new caller.
    private async Task<ChannelResult> DownloadAsync(string channel, string url)
    {
        var (tool, arguments) = Call(url);
        return await rig.CallAsync(await rig.OpenChannelAsync(channel), tool, arguments);
    }

    private (string Tool, string Arguments) Call(string url) =>
        (
            "download_file",
            JsonSerializer.Serialize(
                new
                {
                    url,
                    node = "pve2",
                    path = $"{_folder}/file",
                }
            )
        );
}
