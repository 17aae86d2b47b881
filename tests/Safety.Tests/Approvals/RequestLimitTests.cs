namespace Jarvis.Safety.Tests.Approvals;

/// <summary>Each caller has one limit on approval requests, whichever channel it uses.</summary>
public sealed class RequestLimitTests : IDisposable
{
    private const string Guest101 = """{"guest":101}""";
    private static readonly Caller.ApiKey SameKeyOverRest = Rig.Key with { Key = Rig.Mcp.Key };
    private readonly Rig _rig = new(new SafetyOptions { RequestsPerMinute = 2 });
    private int _cores;

    public void Dispose() => _rig.Dispose();

    [Fact]
    public async Task G15_key_shares_one_limit_between_rest_and_mcp()
    {
        await RequestAsync(SameKeyOverRest);
        await RequestAsync(Rig.Mcp);

        await AssertLimitedAsync(Rig.Mcp);
        await AssertLimitedAsync(SameKeyOverRest);
        await RequestAsync(Rig.Key);
        await RequestAsync(Rig.Otto);
    }

    [Fact]
    public async Task G15_user_shares_one_limit_with_their_assistant()
    {
        await RequestAsync(Rig.Model);
        await RequestAsync(Rig.Otto);

        await AssertLimitedAsync(Rig.Model);
        await AssertLimitedAsync(Rig.Otto);
        await RequestAsync(Rig.Anna);
        Assert.IsType<ToolOutcome.Completed>(
            await _rig.Invoke("stop_vm", Guest101, Rig.Otto with { Confirmed = true })
        );
    }

    [Fact]
    public async Task G15_exceeding_the_limit_is_reported_once_per_caller_in_15_minutes()
    {
        await RequestAsync(Rig.Mcp);
        await RequestAsync(Rig.Mcp);
        await _rig.AssertRefused("DENY_ROLE", "stop_vm", Guest101, Rig.Vera);
        Assert.Empty(GetReports());

        await AssertLimitedAsync(Rig.Mcp);
        await AssertLimitedAsync(SameKeyOverRest);
        Assert.Contains("mcp:k1 exceeded the limit of 2", Assert.Single(GetReports()), StringComparison.Ordinal);

        _rig.Time.Advance(TimeSpan.FromMinutes(15));
        await RequestAsync(Rig.Mcp);
        await RequestAsync(Rig.Mcp);
        await AssertLimitedAsync(Rig.Mcp);
        Assert.Equal(2, GetReports().Count);
    }

    private Task<Approval> RequestAsync(Caller caller) =>
        _rig.RequestApproval("update_guest", $$"""{"guest":101,"cores":{{++_cores}}}""", caller);

    private Task AssertLimitedAsync(Caller caller) => _rig.AssertRefused("DENY_BUDGET", "stop_vm", Guest101, caller);

    private List<string> GetReports() =>
        [.. _rig.Cluster.Notices.Where(n => n.Kind == NoticeKind.RequestLimitReached).Select(n => n.Text)];
}
