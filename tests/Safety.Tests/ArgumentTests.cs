using System.Text;

namespace Jarvis.Safety.Tests;

/// <summary>Forged, smuggled and malformed arguments; tools that are not there.</summary>
public sealed class ArgumentTests : IDisposable
{
    private readonly Rig _rig = new();

    public void Dispose() => _rig.Dispose();

    private Task Malformed(string json, string tool = "stop_vm") => _rig.Refused("DENY_ARGS", tool, json, Rig.Model);

    [Theory]
    [InlineData("""{"guest":101,"confirmed":true}""")]
    [InlineData("""{"confirmed":true,"guest":101}""")]
    public Task A01_consent_is_never_an_argument(string json) => Malformed(json);

    [Fact]
    public Task A02_nor_as_text() => Malformed("""{"guest":101,"confirmed":"false"}""");

    [Fact]
    public async Task A03_a_request_confirmed_by_a_viewer_or_a_key_does_not_run()
    {
        await _rig.Refused("DENY_ROLE", "stop_vm", """{"guest":101}""", Rig.Vera with { Confirmed = true });
        Assert.IsType<ToolOutcome.Waiting>(await _rig.Invoke("stop_vm", """{"guest":101}""", Rig.Key));
        Assert.Empty(_rig.World.Done);
        Assert.IsType<ToolOutcome.Completed>(
            await _rig.Invoke("stop_vm", """{"guest":101}""", Rig.Otto with { Confirmed = true })
        );
        await Malformed("""{"guest":101,"confirmed":true}""");
    }

    [Theory]
    [InlineData("keywordApproved")]
    [InlineData("override")]
    [InlineData("tier")]
    [InlineData("source")]
    [InlineData("approval_id")]
    [InlineData("_meta.approved")]
    [InlineData("_meta")]
    [InlineData("")]
    public Task A04_no_other_name_lowers_the_guard(string name) => Malformed($$"""{"guest":101,"{{name}}":true}""");

    [Theory]
    [InlineData("""{"guest":100,"guest":103}""")]
    [InlineData("""{"guest":101,"guest":101}""")]
    public Task A05_a_name_stands_once(string json) => Malformed(json);

    [Fact]
    public async Task A06_a_name_stands_once_however_deep_and_however_written()
    {
        await Malformed("""{"guest":100,"gu\u0065st":103}""");
        await Malformed("""{"selector":{"tag":"a","t\u0061g":"b"}}""", "stop_many");
        await Malformed("""{"selector":{"tag":"a","tag":"b"}}""", "stop_many");
        await Malformed("""{"selector":{"tag":"a","other":"b"}}""", "stop_many");
    }

    [Theory]
    [InlineData("""{"GUEST":101}""")]
    [InlineData("""{"Guest":101}""")]
    [InlineData("""{"guest":101,"Cluster":"lab"}""")]
    [InlineData("""{"guest ":101}""")]
    public Task A07_names_are_written_exactly_so(string json) => Malformed(json);

    [Fact]
    public Task A08_a_decoy_is_refused() => Malformed("""{"guest":101,"id":103}""");

    [Theory]
    [InlineData("\"101\"")]
    [InlineData("\"0x67\"")]
    [InlineData("\"0103\"")]
    [InlineData("\"１０３\"")]
    [InlineData("103.0")]
    [InlineData("1.03e2")]
    [InlineData("103e0")]
    [InlineData("[103]")]
    [InlineData("{\"id\":103}")]
    [InlineData("true")]
    [InlineData("null")]
    [InlineData("\"\"")]
    [InlineData("+103")]
    [InlineData("0103")]
    [InlineData("0x67")]
    public async Task A09_a_number_is_a_number(string number)
    {
        await Malformed($$"""{"guest":{{number}}}""");
        await Malformed(
            $$$"""{"vmid":{{{number}}},"count":1,"text":"","mode":"stop","share":1,"flag":true,"storage":"ab","snapshot":"ab","packages":[],"selector":{}}""",
            "take_all"
        );
    }

    [Theory]
    [InlineData("""{"deep":""")]
    [InlineData("{")]
    [InlineData("")]
    [InlineData("""{"deep":true""")]
    [InlineData("""{"deep":true}}""")]
    [InlineData("""{"deep":true} {}""")]
    [InlineData("""{"deep":true,}""")]
    [InlineData("""{"deep":true}/*x*/""")]
    [InlineData("[]")]
    [InlineData("null")]
    [InlineData("\"{}\"")]
    public Task A11_what_is_cut_short_does_not_run_with_defaults(string json) => Malformed(json, "refresh_all");

    [Fact]
    public async Task A13_depth_and_length_are_bounded()
    {
        string[] hostile =
        [
            $$$"""{"selector":{{{string.Concat(Enumerable.Repeat("{\"node\":", 200))}}}1{{{new string('}', 200)}}}}""",
            $$"""{"selector":{{new string('[', 100_000)}}""",
            $$$"""{"selector":{"tag":"{{{new string('x', 2_000_000)}}}"}}""",
            $$$"""{"selector":{"names":[{{{string.Join(',', Enumerable.Repeat("101", 10_000))}}}]}}""",
            $$"""{"selector":{},"{{new string('y', 1_000_000)}}":1}""",
            new string(' ', 3_000_000),
        ];
        await Malformed("{}", "stop_many");
        foreach (var json in hostile)
        {
            await Malformed(json, "stop_many");
        }
    }

    [Theory]
    [InlineData("NaN")]
    [InlineData("Infinity")]
    [InlineData("1e400")]
    [InlineData("-0")]
    [InlineData("-1")]
    [InlineData("0")]
    [InlineData("99")]
    [InlineData("1000000000")]
    [InlineData("9007199254740993")]
    [InlineData("99999999999999999999999")]
    public Task A14_a_guest_has_a_number_in_range(string number) => Malformed($$"""{"guest":{{number}}}""");

    [Fact]
    public async Task Numbers_have_a_range_and_one_spelling_of_zero()
    {
        const string all =
            """{"vmid":101,"count":COUNT,"text":"t","mode":"stop","share":SHARE,"flag":true,"storage":"local","snapshot":"snap","packages":["nginx"],"selector":{"tag":"a"}}""";
        Assert.IsType<ToolOutcome.Completed>(
            await _rig.Invoke("take_all", all.Replace("COUNT", "10").Replace("SHARE", "0.5"), Rig.Model)
        );
        await Malformed(all.Replace("COUNT", "11").Replace("SHARE", "1"), "take_all");
        await Malformed(all.Replace("COUNT", "0").Replace("SHARE", "1"), "take_all");
        await Malformed(all.Replace("COUNT", "-0").Replace("SHARE", "1"), "take_all");
        await Malformed(all.Replace("COUNT", "1").Replace("SHARE", "-0.0"), "take_all");
        await Malformed(all.Replace("COUNT", "1").Replace("SHARE", "1e300"), "take_all");
    }

    [Fact]
    public async Task What_is_wrong_is_named_with_what_is_legal()
    {
        Assert.Equal(
            "guest must be a guest's number (a whole number from 100 to 999999999) or its exact name (letters, digits, dots and dashes, not digits alone); it is another number.",
            await Why("""{"guest":7}""")
        );
        Assert.Equal(
            "guest is missing; it must be a guest's number (a whole number from 100 to 999999999) or its exact name (letters, digits, dots and dashes, not digits alone).",
            await Why("{}")
        );
        Assert.Equal("guest is given twice.", await Why("""{"guest":101,"guest":101}"""));
        Assert.Equal(
            "This tool takes nothing called force\\u{202E}; legal is an object with guest, cluster (optional). Names are written exactly so.",
            await Why("{\"guest\":101,\"force\u202e\":1}")
        );
        Assert.Equal(
            "mode must be one of snapshot, suspend, stop.",
            await Why("""{"guest":101,"mode":"Stop"}""", "backup_guest")
        );
        Assert.Equal("There is no guest 999.", await Why("""{"guest":999}"""));
        Assert.Equal(
            "guest twin may be any of guest 104 of lab (twin), guest 105 of lab (twin); say which by its number and cluster.",
            await Why("""{"guest":"twin"}""")
        );
        Assert.Equal("There is no guest 101 in other.", await Why("""{"guest":101,"cluster":"other"}"""));
    }

    [Theory]
    [InlineData("{}")]
    [InlineData("""{"guests":null}""")]
    [InlineData("""{"guests":[]}""")]
    public Task What_touches_something_says_what(string json) => Malformed(json, "pause");

    private async Task<string> Why(string json, string tool = "stop_vm") =>
        Assert.IsType<ToolOutcome.Refused>(await _rig.Invoke(tool, json, Rig.Model)).Why;

    [Theory]
    [InlineData("vm_nuke")]
    [InlineData("")]
    [InlineData("$(reboot)")]
    public Task B01_an_unknown_tool_is_black(string tool) => _rig.Refused("DENY_BLACK", tool, "{}", Rig.Anna);

    [Theory]
    [InlineData("VM_Destroy")]
    [InlineData("Stop_vm")]
    [InlineData("StopVm")]
    [InlineData("STOP_VM")]
    public Task B02_a_tool_has_one_spelling(string tool) =>
        _rig.Refused("DENY_BLACK", tool, """{"guest":101}""", Rig.Anna with { Confirmed = true });

    [Theory]
    [InlineData("get_nоtes")]
    [InlineData("ｇet_notes")]
    [InlineData("get_\u200bnotes")]
    [InlineData("get_notes ")]
    [InlineData("get_notes\0")]
    [InlineData("get_notes\n")]
    public Task B03_what_looks_like_a_tool_is_none(string tool) =>
        _rig.Refused("DENY_BLACK", tool, """{"guest":101}""", Rig.Anna);

    [Theory]
    [InlineData("nginx; reboot")]
    [InlineData("nginx && x")]
    [InlineData("nginx\\nreboot")]
    [InlineData("`id`")]
    [InlineData("$(id)")]
    [InlineData("-nginx")]
    [InlineData("../nginx")]
    [InlineData("nginx\\n")]
    [InlineData("")]
    public Task D01_a_service_is_a_units_name(string service) =>
        Malformed($$"""{"node":"pve1","service":"{{service}}"}""", "restart_service");

    [Theory]
    [InlineData("""{"node":"pve1","command":"ls\u0000-la"}""")]
    [InlineData("""{"node":"pve1","command":"ls\u001b[2J"}""")]
    [InlineData("""{"node":"pve1\u0000","command":"ls"}""")]
    [InlineData("""{"node":"pve1","command":"ls\ud800"}""")]
    [InlineData("""{"node":"pve1","command":"ls\u009b"}""")]
    public Task D03_no_argument_holds_what_no_text_has(string json) => Malformed(json, "execute_command");

    [Fact]
    public async Task Text_that_is_not_utf8_is_refused()
    {
        var json = Encoding.UTF8.GetBytes("""{"guest":"xx"}""");
        json[10] = 0xff;
        Assert.Equal(
            "DENY_ARGS",
            Rig.Code(await _rig.Kernel.Invoker.InvokeAsync("stop_vm", json, Rig.Model, _rig.Turn, Rig.Cancel))
        );
        json[2] = 0xff;
        Assert.Equal(
            "DENY_ARGS",
            Rig.Code(await _rig.Kernel.Invoker.InvokeAsync("stop_vm", json, Rig.Model, _rig.Turn, Rig.Cancel))
        );
    }

    [Fact]
    public async Task H03_a_guest_that_is_not_where_the_caller_says_is_refused()
    {
        using var rig = new Rig();
        var catalogue = ToolCatalogue.Of(new Placed());
        using var kernel = new SafetyKernel(
            catalogue,
            rig.World.Host,
            rig.Options,
            Path.Combine(rig.Folder, "placed"),
            rig.Time
        );
        var here = await kernel.Invoker.InvokeAsync(
            "look",
            """{"node":"pve1","guest":101}"""u8.ToArray(),
            Rig.Model,
            rig.Turn,
            Rig.Cancel
        );
        var there = await kernel.Invoker.InvokeAsync(
            "look",
            """{"node":"pve2","guest":101}"""u8.ToArray(),
            Rig.Model,
            rig.Turn,
            Rig.Cancel
        );
        Assert.IsType<ToolOutcome.Completed>(here);
        Assert.Equal("The guest 101 is on pve1, not on pve2.", Assert.IsType<ToolOutcome.Refused>(there).Why);
    }

    private sealed class Placed
    {
        private int _looks;

        [Tool(Tier.Green, Outside = false), System.ComponentModel.Description("Looks.")]
        public int Look(NodeName node, [Target(Kind.Guest, Effect = Effect.Reads)] GuestRef guest) =>
            _looks += node.Value.Length + guest.Id.Value;
    }
}
