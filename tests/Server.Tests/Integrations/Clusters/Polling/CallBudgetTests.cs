using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Tests.Integrations.Clusters;

/// <summary>On three nodes: 30 calls per minute, of which the fixed polls leave 12.</summary>
public sealed class CallBudgetTests : IDisposable
{
    private const int Nodes = 3;
    private const int Reserve = CallBudget.ReserveCalls + (Nodes * CallBudget.ReserveCallsPerNode);

    private readonly TestClock _time = new(new DateTimeOffset(2026, 6, 1, 12, 0, 0, TimeSpan.Zero));
    private readonly CancellationTokenSource _cancellation = new();
    private readonly CallBudget _budget;

    public CallBudgetTests() => _budget = new(_time, () => Nodes);

    public void Dispose()
    {
        _cancellation.Cancel();
        _cancellation.Dispose();
    }

    [Fact]
    public async Task Background_checks_get_their_share_after_other_calls_have_filled_the_budget_for_three_minutes()
    {
        Fill();
        var checks = StartCaller(_budget.MarkAsBackground);
        List<int> allowed = [];
        for (var minute = 0; minute < 5; minute++)
        {
            var before = minute == 0 ? 0 : checks.Calls;
            for (var slot = minute == 0 ? 1 : 0; slot < 6; slot++)
            {
                Fill();
                await _time.StepAsync(TimeSpan.FromSeconds(10));
            }

            allowed.Add(checks.Calls - before);
        }

        Assert.Equal([0, 0, 0, 12, 12], allowed);

        void Fill()
        {
            for (var call = 0; call < 30; call++)
            {
                _budget.RecordCall();
            }
        }
    }

    [Fact]
    public async Task Unmarked_background_work_stops_at_the_reserve_and_leaves_some_for_urgent_reads()
    {
        var unmarked = StartCaller(() => { });
        var action = StartCaller(_budget.MarkAsAction);
        await _time.WaitUntilIdleAsync();
        var urgent = StartCaller(_budget.MarkAsUrgent);
        await _time.WaitUntilIdleAsync();

        Assert.Equal((Reserve * 3 / 4, Reserve - (Reserve * 3 / 4)), (unmarked.Calls + action.Calls, urgent.Calls));

        await _time.RunForAsync(TimeSpan.FromSeconds(61), TimeSpan.FromSeconds(1));
        Assert.Equal(Reserve * 3 / 4, unmarked.Calls + action.Calls);
        Assert.Equal(Reserve + 30, unmarked.Calls + action.Calls + urgent.Calls);
    }

    [Fact]
    public async Task The_start_allowance_is_used_once()
    {
        const int Allowance = CallBudget.StartCalls + (Nodes * CallBudget.StartCallsPerNode);
        var first = StartCaller(_budget.MarkAsFirstReads);
        await _time.RunForAsync(TimeSpan.FromSeconds(590), TimeSpan.FromSeconds(10));

        Assert.Equal(Allowance + (10 * 12), first.Calls);
    }

    [Fact]
    public async Task A_scan_gets_half_of_the_share_and_checks_take_turns()
    {
        var scan = StartCaller(_budget.MarkAsScan);
        await _time.RunForAsync(TimeSpan.FromSeconds(50), TimeSpan.FromSeconds(10));
        Assert.Equal(6, scan.Calls);

        Caller[] checks = [StartCaller(_budget.MarkAsBackground), StartCaller(_budget.MarkAsBackground)];
        await _time.RunForAsync(TimeSpan.FromMinutes(2), TimeSpan.FromSeconds(10));
        Assert.All(checks, check => Assert.InRange(check.Calls, 6, 13));
    }

    [Fact]
    public async Task Polls_and_users_do_not_wait_when_everything_is_used_up()
    {
        StartCaller(_budget.MarkAsUrgent);
        StartCaller(_budget.MarkAsBackground);
        await _time.WaitUntilIdleAsync();

        foreach (var mark in (Action[])[_budget.MarkAsPoll, _budget.MarkAsAction, _budget.MarkAsBurst])
        {
            mark();
            Assert.All(Enumerable.Range(0, 500), _ => Assert.True(_budget.AdmitAsync(_cancellation.Token).IsCompleted));
        }
    }

    /// <summary>Starts background work that makes as many calls as it may.</summary>
    private Caller StartCaller(Action mark)
    {
        var caller = new Caller();
        _ = CallAsync(_cancellation.Token);
        return caller;

        async Task CallAsync(CancellationToken cancellationToken)
        {
            BackgroundWork.Enter();
            mark();
            while (true)
            {
                await _budget.AdmitAsync(cancellationToken);
                caller.Calls++;
            }
        }
    }

    private sealed class Caller
    {
        public int Calls { get; set; }
    }
}
