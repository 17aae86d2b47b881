using Jarvis.Server.Clusters.Polling;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Clusters.Polling;

public sealed class CallBudgetStarvationTests
{
    private const int Nodes = 3;

    [Fact]
    public async Task Background_checks_get_their_share_after_other_calls_have_filled_the_budget_for_three_minutes()
    {
        var time = new FakeTimeProvider();
        var budget = new CallBudget(time);
        List<int> allowed = [];
        for (var minute = 0; minute < 5; minute++)
        {
            for (var call = 0; call < 30; call++)
            {
                budget.RecordCall();
            }

            allowed.Add(await Task.Run(() => CallInBackground(budget), TestContext.Current.CancellationToken));
            time.Advance(TimeSpan.FromMinutes(1));
        }

        Assert.Equal([0, 0, 0, 12, 12], allowed);
    }

    private static int CallInBackground(CallBudget budget)
    {
        budget.MarkAsBackground();
        var calls = 0;
        for (; calls < 100 && budget.AllowsCalls(Nodes); calls++)
        {
            budget.RecordCall();
        }

        return calls;
    }
}
