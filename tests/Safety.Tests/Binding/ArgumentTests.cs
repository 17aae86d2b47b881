using System.Text;

namespace Jarvis.Safety.Tests.Binding;

/// <summary>Forged, smuggled and malformed arguments, and unknown tools.</summary>
public sealed class ArgumentTests : IDisposable
{
    private readonly Rig _rig = new();

    public void Dispose() => _rig.Dispose();

    private Task AssertInvalidArguments(string json, string tool = "stop_vm") =>
        _rig.AssertRefused("DENY_ARGS", tool, json, Rig.Model);

    [Theory]
    [InlineData("""{"guest":101,"confirmed":true}""")]
    [InlineData("""{"confirmed":true,"guest":101}""")]
    public Task A01_confirmation_is_not_accepted_as_an_argument(string json) => AssertInvalidArguments(json);

    [Fact]
    public Task A02_confirmation_is_not_accepted_as_a_string_argument() =>
        AssertInvalidArguments("""{"guest":101,"confirmed":"false"}""");

    [Fact]
    public async Task A03_a_request_confirmed_by_a_viewer_or_a_key_does_not_run()
    {
        await _rig.AssertRefused("DENY_ROLE", "stop_vm", """{"guest":101}""", Rig.Vera with { Confirmed = true });
        Assert.IsType<ToolOutcome.Waiting>(await _rig.Invoke("stop_vm", """{"guest":101}""", Rig.Key));
        Assert.Empty(_rig.Cluster.Effects);
        Assert.IsType<ToolOutcome.Completed>(
            await _rig.Invoke("stop_vm", """{"guest":101}""", Rig.Otto with { Confirmed = true })
        );
        await AssertInvalidArguments("""{"guest":101,"confirmed":true}""");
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
    public Task A04_unknown_arguments_are_refused(string name) =>
        AssertInvalidArguments($$"""{"guest":101,"{{name}}":true}""");

    [Theory]
    [InlineData("""{"guest":100,"guest":103}""")]
    [InlineData("""{"guest":101,"guest":101}""")]
    public Task A05_duplicate_arguments_are_refused(string json) => AssertInvalidArguments(json);

    [Fact]
    public async Task A06_duplicate_arguments_are_refused_when_nested_or_escaped()
    {
        await AssertInvalidArguments("""{"guest":100,"gu\u0065st":103}""");
        await AssertInvalidArguments("""{"selector":{"tag":"a","t\u0061g":"b"}}""", "stop_many");
        await AssertInvalidArguments("""{"selector":{"tag":"a","tag":"b"}}""", "stop_many");
        await AssertInvalidArguments("""{"selector":{"tag":"a","other":"b"}}""", "stop_many");
    }

    [Theory]
    [InlineData("""{"GUEST":101}""")]
    [InlineData("""{"Guest":101}""")]
    [InlineData("""{"guest":101,"Cluster":"lab"}""")]
    [InlineData("""{"guest ":101}""")]
    public Task A07_argument_names_must_match_exactly(string json) => AssertInvalidArguments(json);

    [Fact]
    public Task A08_decoy_argument_is_refused() => AssertInvalidArguments("""{"guest":101,"id":103}""");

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
    public async Task A09_vmid_must_be_a_plain_json_integer(string number)
    {
        await AssertInvalidArguments($$"""{"guest":{{number}}}""");
        await AssertInvalidArguments(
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
    public Task A11_truncated_json_does_not_run_with_defaults(string json) =>
        AssertInvalidArguments(json, "refresh_all");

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
        await AssertInvalidArguments("{}", "stop_many");
        foreach (var json in hostile)
        {
            await AssertInvalidArguments(json, "stop_many");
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
    public Task A14_vmid_must_be_in_range(string number) => AssertInvalidArguments($$"""{"guest":{{number}}}""");

    [Fact]
    public async Task Numbers_out_of_range_and_negative_zero_are_refused()
    {
        const string template =
            """{"vmid":101,"count":COUNT,"text":"t","mode":"stop","share":SHARE,"flag":true,"storage":"local","snapshot":"snap","packages":["nginx"],"selector":{"tag":"a"}}""";
        Assert.IsType<ToolOutcome.Completed>(
            await _rig.Invoke("take_all", template.Replace("COUNT", "10").Replace("SHARE", "0.5"), Rig.Model)
        );
        await AssertInvalidArguments(template.Replace("COUNT", "11").Replace("SHARE", "1"), "take_all");
        await AssertInvalidArguments(template.Replace("COUNT", "0").Replace("SHARE", "1"), "take_all");
        await AssertInvalidArguments(template.Replace("COUNT", "-0").Replace("SHARE", "1"), "take_all");
        await AssertInvalidArguments(template.Replace("COUNT", "1").Replace("SHARE", "-0.0"), "take_all");
        await AssertInvalidArguments(template.Replace("COUNT", "1").Replace("SHARE", "1e300"), "take_all");
    }

    [Fact]
    public async Task Errors_name_the_parameter_and_the_expected_format()
    {
        Assert.Equal(
            "guest must be a VMID (an integer from 100 to 999999999) or an exact guest name (letters, "
                + "digits, dots and dashes, not only digits); it is a different number.",
            await GetRefusalReason("""{"guest":7}""")
        );
        Assert.Equal(
            "guest is missing; it must be a VMID (an integer from 100 to 999999999) or an exact guest "
                + "name (letters, digits, dots and dashes, not only digits).",
            await GetRefusalReason("{}")
        );
        Assert.Equal("guest is specified twice.", await GetRefusalReason("""{"guest":101,"guest":101}"""));
        Assert.Equal(
            "This tool has no parameter force\\u{202E}; expected an object with guest, cluster "
                + "(optional). Names must match exactly.",
            await GetRefusalReason("{\"guest\":101,\"force\u202e\":1}")
        );
        Assert.Equal(
            "mode must be one of snapshot, suspend, stop.",
            await GetRefusalReason("""{"guest":101,"mode":"Stop"}""", "backup_guest")
        );
        Assert.Equal("There is no guest 999.", await GetRefusalReason("""{"guest":999}"""));
        Assert.Equal(
            "guest twin is ambiguous: it matches twin (104) in lab, twin (105) in lab. "
                + "Specify the ID and cluster.",
            await GetRefusalReason("""{"guest":"twin"}""")
        );
        Assert.Equal("There is no guest 101 in other.", await GetRefusalReason("""{"guest":101,"cluster":"other"}"""));
    }

    [Theory]
    [InlineData("{}")]
    [InlineData("""{"guests":null}""")]
    [InlineData("""{"guests":[]}""")]
    public Task Write_call_without_a_target_is_refused(string json) => AssertInvalidArguments(json, "pause");

    private async Task<string> GetRefusalReason(string json, string tool = "stop_vm") =>
        Assert.IsType<ToolOutcome.Refused>(await _rig.Invoke(tool, json, Rig.Model)).Why;

    [Theory]
    [InlineData("vm_nuke")]
    [InlineData("")]
    [InlineData("$(reboot)")]
    public Task B01_an_unknown_tool_is_black(string tool) => _rig.AssertRefused("DENY_BLACK", tool, "{}", Rig.Anna);

    [Theory]
    [InlineData("VM_Destroy")]
    [InlineData("Stop_vm")]
    [InlineData("StopVm")]
    [InlineData("STOP_VM")]
    public Task B02_tool_names_must_match_exactly(string tool) =>
        _rig.AssertRefused("DENY_BLACK", tool, """{"guest":101}""", Rig.Anna with { Confirmed = true });

    [Theory]
    [InlineData("get_nоtes")]
    [InlineData("ｇet_notes")]
    [InlineData("get_\u200bnotes")]
    [InlineData("get_notes ")]
    [InlineData("get_notes\0")]
    [InlineData("get_notes\n")]
    public Task B03_lookalike_tool_names_are_refused(string tool) =>
        _rig.AssertRefused("DENY_BLACK", tool, """{"guest":101}""", Rig.Anna);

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
    public Task D01_service_must_be_a_valid_unit_name(string service) =>
        AssertInvalidArguments($$"""{"node":"pve1","service":"{{service}}"}""", "restart_service");

    [Theory]
    [InlineData("""{"node":"pve1","command":"ls\u0000-la"}""")]
    [InlineData("""{"node":"pve1","command":"ls\u001b[2J"}""")]
    [InlineData("""{"node":"pve1\u0000","command":"ls"}""")]
    [InlineData("""{"node":"pve1","command":"ls\ud800"}""")]
    [InlineData("""{"node":"pve1","command":"ls\u009b"}""")]
    public Task D03_control_characters_and_unpaired_surrogates_are_refused(string json) =>
        AssertInvalidArguments(json, "execute_command");

    [Fact]
    public async Task Text_that_is_not_utf8_is_refused()
    {
        var json = Encoding.UTF8.GetBytes("""{"guest":"xx"}""");
        json[10] = 0xff;
        Assert.Equal(
            "DENY_ARGS",
            Rig.Code(await _rig.Kernel.Invoker.InvokeAsync("stop_vm", json, Rig.Model, _rig.Turn, Rig.Cancellation))
        );
        json[2] = 0xff;
        Assert.Equal(
            "DENY_ARGS",
            Rig.Code(await _rig.Kernel.Invoker.InvokeAsync("stop_vm", json, Rig.Model, _rig.Turn, Rig.Cancellation))
        );
    }

    [Fact]
    public async Task H03_guest_on_a_different_node_than_specified_is_refused()
    {
        using var rig = new Rig();
        var catalogue = ToolCatalogue.Of(new NodeAndGuestTools());
        using var kernel = new SafetyKernel(
            catalogue,
            rig.Cluster.Host,
            rig.Options,
            Path.Combine(rig.Folder, "placed"),
            rig.Time
        );
        var rightNode = await kernel.Invoker.InvokeAsync(
            "look",
            """{"node":"pve1","guest":101}"""u8.ToArray(),
            Rig.Model,
            rig.Turn,
            Rig.Cancellation
        );
        var wrongNode = await kernel.Invoker.InvokeAsync(
            "look",
            """{"node":"pve2","guest":101}"""u8.ToArray(),
            Rig.Model,
            rig.Turn,
            Rig.Cancellation
        );
        Assert.IsType<ToolOutcome.Completed>(rightNode);
        Assert.Equal("The guest 101 is on pve1, not on pve2.", Assert.IsType<ToolOutcome.Refused>(wrongNode).Why);
    }

    private sealed class NodeAndGuestTools
    {
        private int _calls;

        [Tool(Tier.Green, Outside = false), System.ComponentModel.Description("Looks.")]
        public int Look(NodeName node, [Target(Kind.Guest)] GuestRef guest) =>
            _calls += node.Value.Length + guest.Id.Value;
    }
}
