using System.Text.Json;
using System.Text.Json.Nodes;
using CsCheck;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Server.Tests.Integrations.Clusters;

public sealed class AnswerMaskTests
{
    private const string Config = "/nodes/a/lxc/100/config";
    private const string Webhooks = "/cluster/notifications/endpoints/webhook";

    [Theory]
    [InlineData("/access/domains/sso", """{"client-key":"hush","client-id":"kept"}""")]
    [InlineData("/access/domains/ldap", """{"tfa":"type=yubico,key=hush,id=kept"}""")]
    [InlineData("/access/users", """[{"userid":"kept@pve","keys":"hush"}]""")]
    [InlineData("/cluster/acme/plugins", """[{"api":"kept","data":"CF_Email=hush"}]""")]
    [InlineData("/cluster/sdn/dns", """[{"key":"hush","url":"http://kept:8081/hush"}]""")]
    [InlineData("/cluster/sdn/zones", """[{"zone":"kept","pending":{"deep":[{"token":"hush"}]}}]""")]
    [InlineData("/cluster/sdn/route-maps/entries", """[{"match":["key=kept,value=1"],"password":"hush"}]""")]
    [InlineData("/cluster/metrics/server/a", """{"server":"kept","token":"hush","otel-headers":"hush"}""")]
    [InlineData(Webhooks, """[{"url":"https://kept/hush?a=hush","body":"hush","header":["name=a,value=hush"]}]""")]
    [InlineData(Webhooks, """[{"name":"kept","url":"https://a/?to=b@hush&c=hush","secret":["name=a,value=hush"]}]""")]
    [InlineData(Webhooks, """[{"url":"https://kept/debian.org/hush"},{"url":"https://debian.org.a/hush"}]""")]
    [InlineData("/cluster/options", """{"http_proxy":"http://hush:hush@hush,key=a@kept:3128"}""")]
    [InlineData("/cluster/options", """{"http_proxy":"http://hush:hush/hush@proxy","keyboard":"kept"}""")]
    [InlineData("/nodes/a/subscription", """{"key":"hush","serverid":"hush","signature":"hush","level":"kept"}""")]
    [InlineData("/nodes/a/apt/repositories", """{"URIs":["https://hush@a/hush","http://deb.debian.org/kept"]}""")]
    [InlineData("/nodes/a/network", """[{"iface":"kept","options":["post-up login hush"],"wpa-psk":"hush"}]""")]
    [InlineData("/nodes/a/config", """{"description":"kept. The IPMI password is hush"}""")]
    [InlineData("/storage", """[{"storage":"kept","options":"pass=hush","plugin-login":"hush","more":{"a":"hush"}}]""")]
    [InlineData(Config, """{"env":"A=hush\u0000TZ=kept","entrypoint":"/run hush","cipassword":12345,"new":"hush"}""")]
    [InlineData(Config, """{"lxc":[["lxc.environment","A=hush"],["lxc.cap.drop","kept"]]}""")]
    [InlineData(
        "/nodes/a/qemu/100/snapshot/s/config",
        """{"args":"-fw_cfg hush","smbios1":"serial=hush","name":"kept"}"""
    )]
    [InlineData(
        "/nodes/a/qemu/100/pending",
        """[{"key":"args","value":"-a hush","pending":"hush"},{"key":"name","value":"kept"}]"""
    )]
    [InlineData(
        "/nodes/a/qemu/100/cloudinit",
        """[{"key":"cipassword","pending":"hush"},{"key":"ciuser","value":"kept"}]"""
    )]
    public void A_secret_is_masked_and_the_rest_is_kept(string path, string answer)
    {
        var masked = Mask(path, answer);

        Assert.DoesNotMatch("hush|12345", masked);
        Assert.Contains("kept", masked, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Config, """{"memory":512,"net0":"name=eth0,bridge=vmbr0","description":"See http://10.0.0.5/admin"}""")]
    [InlineData("/nodes/a/qemu/100/pending", """[{"key":"cores","value":2,"pending":4},{"key":"tablet","delete":2}]""")]
    [InlineData("/nodes/a/certificates/info", """[{"public-key-bits":2048,"san":["a"],"ok":true,"none":null}]""")]
    [InlineData("/cluster/nextid", "\"105\"")]
    public void A_harmless_answer_is_unchanged(string path, string answer) => Assert.Equal(answer, Mask(path, answer));

    [Fact]
    public void A_deep_answer_of_a_guest_agent_is_cut_off()
    {
        var masked = Mask("/nodes/a/qemu/100/agent/info", $"{new string('[', 60)}{new string(']', 60)}");

        Assert.InRange(masked.Count(c => c == '['), 20, 30);
    }

    [Fact]
    public void Fields_select_keys_devices_and_pending_rows()
    {
        var rows = JsonNode.Parse("""{"result":[{"net0":"a","net12":"b","netmask":"c","name":"d"},7]}""");
        var pending = JsonNode.Parse("""[{"key":"net0","value":"a"},{"key":"name","value":"d"}]""");

        AnswerTrimmer.SelectFields(rows, ["net"], hasPendingRows: false);
        AnswerTrimmer.SelectFields(pending, ["net"], hasPendingRows: true);

        Assert.Equal("""{"result":[{"net0":"a","net12":"b"},7]}""", rows!.ToJsonString());
        Assert.Equal("""[{"key":"net0","value":"a"}]""", pending!.ToJsonString());
    }

    [Fact]
    public void A_large_answer_fits_and_its_missing_rows_are_counted() =>
        Gen.Select(Gen.String[Gen.Char.AlphaNumeric, 0, 30].Array[0, 40], Gen.Int[100, 1000])
            .Sample(
                (names, maxBytes) =>
                {
                    var answer = JsonSerializer.SerializeToNode(
                        new { id = 1, rows = names.Select(name => new { name }) }
                    )!;

                    var notShown = AnswerTrimmer.Fit(answer, maxBytes);

                    var kept = answer["rows"]!.AsArray().Select(row => (string)row!["name"]!).ToList();
                    Assert.InRange(AnswerTrimmer.GetSize(answer), 0, maxBytes);
                    Assert.Equal(names[..^notShown], kept);
                }
            );

    private static string Mask(string path, string answer) =>
        ApiReadTable.Match(path).Rule.Mask.Apply(JsonElement.Parse(answer))!.ToJsonString();
}
