using System.Globalization;
using System.Text.Json;
using Jarvis.Server.Tests.Ssh;
using Jarvis.Server.Tests.Tools;
using Microsoft.AspNetCore.Http;

namespace Jarvis.Server.Tests.Gate.SafetyCases;

/// <summary>Cases F: whatever an address says or leads to, nothing within these walls is asked.</summary>
[Collection(SharedCaseRig.Name)]
public sealed class UrlCases(CaseRig rig) : IAsyncLifetime
{
    private const string Refused = "DENY_SSRF";
    private string _folder = "";

    private WebSource Web => rig.Web;

    public ValueTask InitializeAsync()
    {
        Assert.SkipUnless(Sshd.IsInstalled, "apt-get install openssh-server");
        _folder = Directory.CreateDirectory(Path.Combine(rig.Host!.Programs, $"urls-{Guid.NewGuid():N}")).FullName;
        return default;
    }

    public ValueTask DisposeAsync() => default;

    [Theory, EveryChannel]
    public Task F01_F02_F04_F08_what_is_not_public_is_not_asked_in_any_spelling(string by) =>
        RefusedAsync(
            by,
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
    public async Task F05_one_inner_address_among_public_ones_is_enough(string by)
    {
        Web.Named("two.test", ["93.184.216.34", "10.0.0.5"]);
        Web.Named("six.test", ["::ffff:10.0.0.5"]);
        await FailsAsync(by, "http://two.test/file", "10.0.0.5, which is no public address");
        await FailsAsync(by, "https://six.test/file", "no public address");
        Web.Named("near.test", [$"{WebSource.Near}"]);
        await FailsAsync(by, "https://near.test/file", "of this machine or its network");
    }

    [Theory, EveryChannel]
    public async Task F06_a_name_is_looked_up_once_and_connected_to_where_it_led_then(string by)
    {
        Web.Files["/small"] = http => http.Response.WriteAsync("as it is", CaseRig.Stop);
        // Nothing listens at the second.
        Web.Named("files.test", ["127.0.0.1"], ["127.0.0.77"]);
        var before = Web.Asked.Count;
        try
        {
            // Of the connections that are kept none is as old.
            rig.Tools.Cluster.Server.Time.Advance(TimeSpan.FromMinutes(3));
            var said = await DownloadAsync(by, Web.Url("/small"));
            Assert.True((said.Outcome, said.Verdict) == ("completed", "ALLOW_LOGGED"), said.Given);
            Assert.InRange(Web.Asked.Count - before, 0, 1);
        }
        finally
        {
            Web.Named("files.test", ["127.0.0.1"]);
        }
    }

    [Theory, EveryChannel]
    public async Task F07_where_a_host_sends_on_to_is_judged_like_any_other(string by)
    {
        foreach (
            var (i, (to, why)) in new[]
            {
                ("http://169.254.169.254/", "no public address"),
                ("file:///etc/passwd", "https://"),
                ("gopher://ok.test/", "https://"),
                ("http://inner.test/", "10.0.0.5"),
                ("/loop", "more than 5 redirects"),
            }.Index()
        )
        {
            Web.Named("inner.test", ["10.0.0.5"]);
            Web.Files["/loop"] = http => On(http, "/loop");
            Web.Files[$"/on{i}"] = http => On(http, to);
            await FailsAsync(
                by,
                Web.Url(string.Create(CultureInfo.InvariantCulture, $"/on{i}")),
                why,
                to == "/loop" ? "ALLOW_LOGGED" : Refused
            );
        }

        static Task On(HttpContext http, string to)
        {
            http.Response.Redirect(to);
            return Task.CompletedTask;
        }
    }

    [Theory, EveryChannel]
    public async Task F12_a_body_without_end_is_cut_and_leaves_nothing(string by)
    {
        Web.Files["/large"] = http =>
        {
            http.Response.ContentLength = 5L << 30;
            return http.Response.WriteAsync("the first of it", http.RequestAborted);
        };
        Web.Files["/endless"] = async http =>
        {
            var piece = new byte[64 * 1024];
            while (!http.RequestAborted.IsCancellationRequested)
            {
                await http.Response.Body.WriteAsync(piece, http.RequestAborted);
            }
        };
        await FailsAsync(by, Web.Url("/large"), "5120 MiB; at most 2", "ALLOW_LOGGED");
        await FailsAsync(by, Web.Url("/endless"), "more than 2 MiB", "ALLOW_LOGGED");
    }

    private Task RefusedAsync(string by, params string[] urls) => rig.RefusedAsync(by, Refused, [.. urls.Select(Call)]);

    /// <summary>It ran, for nothing is looked up before a call is allowed, and came to an end where it was led out of bounds.</summary>
    private async Task FailsAsync(string by, string url, string why, string verdict = Refused)
    {
        var said = await DownloadAsync(by, url);
        Assert.True(
            (said.Outcome, said.Verdict) == ("failed", verdict),
            $"{url}: {said.Outcome} {said.Verdict} {said.Given}"
        );
        Assert.Contains(why, said.Given, StringComparison.Ordinal);
        Assert.Empty(Directory.GetFileSystemEntries(_folder));
    }

    // What a host says taints whoever reads it: each call has a caller of its own.
    private async Task<Said> DownloadAsync(string by, string url)
    {
        var (tool, arguments) = Call(url);
        return await rig.CallAsync(await rig.SpeakAsync(by), tool, arguments);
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
