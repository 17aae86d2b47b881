using System.ComponentModel;
using System.Text.Json;

namespace Jarvis.Safety.Tests.Execution;

/// <summary>A read takes a selector in place of its guest, and returns one table.</summary>
public sealed class SelectorTests : IDisposable
{
    private readonly ReadTools _tools = new();
    private readonly Rig _rig;

    public SelectorTests() => _rig = new(extraTools: [_tools]);

    public void Dispose() => _rig.Dispose();

    [Theory]
    [InlineData("*", "100 101 102 103 104 105")]
    [InlineData("tag:PROD", "101 102")]
    [InlineData("tag:prod node:pve2", "102")]
    [InlineData("pool:core", "103")]
    [InlineData("102, web", "101 102")]
    [InlineData("node:pve2 from:104", "104 105")]
    public async Task A_guest_must_match_every_term(string selector, string vmids) =>
        Assert.Equal(vmids, ListVmids(await ReadAsync("list_disks", selector)));

    [Theory]
    [InlineData("list_disks", "tag:none")]
    [InlineData("list_disks", "101,missing")]
    [InlineData("list_disks", "color:red")]
    [InlineData("list_disks", "101")]
    [InlineData("stop_vm", "*")]
    [InlineData("start_vm", "tag:prod")]
    [InlineData("study_guest", "*")]
    public Task A_wrong_selector_and_a_selector_for_a_change_are_refused(string tool, string selector) =>
        _rig.AssertRefused("DENY_ARGS", tool, CreateArguments(selector), Rig.Model);

    [Fact]
    public async Task A_selector_matches_only_guests_in_the_callers_scope()
    {
        var scoped = Rig.Model with { Access = new() { Pools = ["core"] } };

        Assert.Equal("103", ListVmids(await ReadAsync("list_disks", "*", scoped)));
        var hidden = await _rig.Invoke("list_disks", CreateArguments("103,101"), scoped);
        Assert.Equal("There is no guest 101.", hidden.Verdict.Why);
    }

    [Fact]
    public async Task A_guest_that_fails_gets_a_row_and_taints_the_turn()
    {
        await ReadAsync("count_cores", "tag:prod");
        Assert.False(_rig.Turn.Tainted);
        _tools.Broken = 101;

        var rows = (await ReadAsync("count_cores", "tag:prod")).GetProperty("items");

        Assert.Equal(
            """[{"cluster":"lab","vmid":101,"guest":"web","node":"pve1","error":"No answer."},"""
                + """{"cluster":"lab","vmid":102,"guest":"db","node":"pve2","cores":2}]""",
            rows.GetRawText()
        );
        Assert.True(_rig.Turn.Tainted);
    }

    [Fact]
    public async Task A_read_whose_guest_is_optional_runs_once_for_all_guests()
    {
        var outcome = await _rig.Invoke("list_alarms", CreateArguments("*"), Rig.Model);

        Assert.Equal("all", Assert.IsType<ToolOutcome.Completed>(outcome).Output.Text);
    }

    [Fact]
    public async Task Following_next_reads_each_of_many_guests_once()
    {
        AddGuests(700);
        List<int> read = [];
        var selector = "tag:fleet";
        while (selector is not null)
        {
            var table = await ReadAsync("list_disks", selector);
            read.AddRange(
                table.GetProperty("items").EnumerateArray().Select(row => row.GetProperty("vmid").GetInt32())
            );
            Assert.Equal(700 - read.Count, table.GetProperty("notShown").GetInt32());
            selector = table.GetProperty("next").GetString();
        }

        Assert.Equal(Enumerable.Range(1000, 700), read);
    }

    [Fact]
    public async Task A_read_inside_guests_has_them_as_targets_and_checks_each_with_its_plan()
    {
        _tools.Broken = 102;
        var readOnlyKey = Rig.Key with { Limit = Tier.Green };

        var approval = await _rig.RequestApproval("peek_inside", CreateArguments("tag:prod"), readOnlyKey);
        var rows = (await ReadAsync("peek_inside", "tag:prod")).GetProperty("items");

        Assert.Equal(2, approval.Plan.Targets.Count);
        Assert.Equal("inside 101", rows[0].GetProperty("result").GetString());
        Assert.Equal("It is not running.", rows[1].GetProperty("error").GetString());
    }

    [Fact]
    public async Task G15_only_a_call_that_waits_for_approval_may_have_more_targets_than_the_budget()
    {
        AddGuests(40);
        var arguments = JsonSerializer.Serialize(new { guests = Enumerable.Range(1000, 40) });

        await _rig.AssertRefused("DENY_BUDGET", "wake_guests", arguments, Rig.Model);
        await _rig.Deny(await _rig.RequestApproval("pause", arguments, Rig.Model));

        Assert.IsType<ToolOutcome.Waiting>(await _rig.Invoke("stop_vm", """{"guest":101}""", Rig.Model));
    }

    private static string CreateArguments(string selector) => JsonSerializer.Serialize(new { guest = selector });

    private static string ListVmids(JsonElement table) =>
        string.Join(' ', table.GetProperty("items").EnumerateArray().Select(row => row.GetProperty("vmid")));

    private void AddGuests(int count)
    {
        foreach (var vmid in Enumerable.Range(1000, count))
        {
            _rig.Cluster.Guests[vmid] = FakeCluster.Guest(vmid, "pve1", $"guest{vmid}", ["fleet"]);
        }
    }

    private async Task<JsonElement> ReadAsync(string tool, string selector, Caller? caller = null)
    {
        var outcome = await _rig.Invoke(tool, CreateArguments(selector), caller ?? Rig.Model);
        return JsonElement.Parse(Assert.IsType<ToolOutcome.Completed>(outcome).Output.Text);
    }

    internal sealed record Disk(string Name, string Comment);

    internal sealed record CoreCount(int Cores) : IQuotingResult
    {
        public bool QuotesUntrustedText() => false;
    }

    internal sealed class ReadTools
    {
        private readonly string _comment = string.Concat(Enumerable.Repeat("a comment ", 20));

        public int Broken { get; set; }

        [Tool(Tier.Green), Description("Lists disks.")]
        public Disk[] ListDisks([Target(Kind.Guest)] GuestRef guest) => [new($"disk-{guest}", _comment)];

        [Tool(Tier.Green), Description("Counts cores.")]
        public CoreCount CountCores([Target(Kind.Guest)] GuestRef guest) =>
            guest.Id.Value == Broken ? throw new IOException("No answer.") : new(2);

        [Tool(Tier.Green, Outside = false), Description("Lists alarms.")]
        public string ListAlarms([Target(Kind.Guest)] GuestRef? guest = null) => guest is null ? "all" : _comment;

        [Tool(Tier.Green, Outside = false), Description("Costs money.")]
        public string StudyGuest([Target(Kind.Guest, NoSelector = true)] GuestRef guest) => $"{guest} {_comment}";

        [Tool(Tier.Yellow), Description("Reads in a guest."), ChangesNothing]
        public Planned<string> PeekInside([Target(Kind.Guest, Effect = Effect.Reads)] GuestRef guest) =>
            guest.Id.Value == Broken
                ? throw new WrongStateException("It is not running.")
                : new(new() { Summary = "Peek." }, (_, _) => Task.FromResult($"inside {guest}"));

        [Tool(Tier.Yellow, Outside = false), Description("Starts guests.")]
        public string WakeGuests([Target(Kind.Guest, Effect = Effect.Adds)] IReadOnlyList<GuestRef> guests) =>
            $"{guests.Count} {_comment}";
    }
}
