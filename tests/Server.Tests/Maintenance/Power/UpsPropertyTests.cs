using CsCheck;
using Jarvis.Maintenance.Power;

namespace Jarvis.Server.Tests.Maintenance.Power;

/// <summary>Plays a battery through random cuts, and reports it through a UPS with random defects.</summary>
public sealed class UpsPropertyTests
{
    private const double LowFraction = 0.1;
    private const double RechargeRate = 0.1;

    private static readonly Gen<PowerPlanSettings> Plans = Gen.Select(
        Gen.OneOf(0, 5, 40, 80),
        Gen.OneOf(0, 1, 10, 60),
        Gen.OneOf<int?>(null, 1, 600),
        (charge, runtime, timer) => new PowerPlanSettings("rack", null, 3, charge, runtime, timer)
    );

    private static readonly Gen<Phase> Phases = Gen.Select(
        Gen.OneOf(Supply.Mains, Supply.Mains, Supply.Cut, Supply.Cut, Supply.Flapping, Supply.Test),
        Gen.OneOf<int>(Gen.Int[1, 4], Gen.Int[1, 40], Gen.Int[1, 500]),
        Gen.OneOf<Defect>(Gen.Const(Defect.None), Gen.Enum<Defect>()),
        (supply, polls, defect) => new Phase(supply, polls, defect)
    );

    private static readonly Gen<Scenario> Scenarios = Gen.Select(
        Plans,
        Gen.Int[900, 3600],
        Gen.OneOf<double?>(null, null, null, -1, 0, 1, 20),
        Gen.OneOf<double?>(null, null, null, -1, 0, 1, 2400, 65535),
        Gen.Frequency((5, false), (1, true)),
        Phases.Array[1, 14],
        (plan, capacity, charge, runtime, isFlagged, phases) =>
            new Scenario(plan, capacity, charge, runtime, isFlagged, phases)
    );

    private enum Supply
    {
        Mains,
        Cut,

        /// <summary>Two polls on battery, then one on mains power.</summary>
        Flapping,
        Test,
    }

    private enum Defect
    {
        None,
        Silence,
        StuckValues,
        FalseLowBattery,
        RaisesForcedShutdown,
    }

    [Fact]
    public void No_shutdown_is_due_on_steady_mains_power_except_for_a_new_order() =>
        Scenarios.Sample(
            scenario =>
            {
                var lastCut = DateTimeOffset.MinValue;
                var orderedAt = DateTimeOffset.MinValue;
                var isLastReadingCut = false;
                var wasFlagged = scenario.StartsFlagged;
                foreach (var poll in Play(scenario))
                {
                    if (poll.Status is { } status)
                    {
                        var isFlagged = status.Contains("FSD", StringComparison.Ordinal);
                        orderedAt = isFlagged && !wasFlagged ? poll.At : orderedAt;
                        wasFlagged = isFlagged;

                        // An order holds like a cut: through silence, and while the battery is low.
                        isLastReadingCut = poll.IsCut || poll.At - orderedAt < TimeSpan.FromMinutes(10);
                        lastCut = isLastReadingCut ? poll.At : lastCut;
                    }

                    var isSteady = !isLastReadingCut && poll.At - lastCut >= TimeSpan.FromMinutes(1);
                    Assert.False(isSteady && poll.IsDue, $"Due at {poll}");
                }
            },
            iter: 2000,
            threads: 1
        );

    [Fact]
    public void A_shutdown_is_due_before_a_reported_cut_empties_the_battery()
    {
        var emptied = 0;
        Scenarios.Sample(
            scenario =>
            {
                var polls = Play(scenario).ToList();
                var lastReading = polls.FindLastIndex(poll => poll.Status is not null);
                if (polls[^1].IsEmpty && polls[lastReading].IsCut)
                {
                    emptied++;
                    Assert.True(polls.Skip(lastReading).Any(poll => poll.IsDue), $"Not due at {polls[^1]}");
                }
            },
            iter: 2000,
            threads: 1
        );
        Assert.NotEqual(0, emptied);
    }

    /// <summary>Ends with the last poll before the battery is empty.</summary>
    private static IEnumerable<Poll> Play(Scenario scenario)
    {
        var player = new UpsPlayer(scenario.Plan);
        double left = scenario.CapacitySeconds;
        var isFlagged = scenario.StartsFlagged;
        var served = new UpsReading(null);
        foreach (var phase in scenario.Phases.Prepend(new(Supply.Mains, 1, Defect.None)))
        {
            isFlagged |= phase.Defect is Defect.RaisesForcedShutdown;
            for (var index = 0; index < phase.Polls; index++)
            {
                var isCut = phase.Supply is Supply.Cut || (phase.Supply is Supply.Flapping && index % 3 < 2);
                var fraction = left / scenario.CapacitySeconds;
                var isLow = fraction <= LowFraction || phase.Defect is Defect.FalseLowBattery;
                var source = (isCut, phase.Supply) switch
                {
                    (true, _) => "OB",
                    (_, Supply.Test) => "OB CAL",
                    _ => "OL",
                };
                var status = $"{(isFlagged ? "FSD " : "")}{source}{(isLow ? " LB" : "")}";
                served = phase.Defect switch
                {
                    Defect.Silence or Defect.StuckValues => served with { Status = status },
                    _ => new(status, scenario.FixedCharge ?? fraction * 100, scenario.FixedRuntime ?? left),
                };
                var reading = phase.Defect is Defect.Silence ? UpsReading.Silence : served;
                var isDue = player.Poll(reading) is PowerPlanStep.ShutDown;

                left = Math.Min(scenario.CapacitySeconds, left + (UpsPlayer.PollSeconds * (isCut ? -1 : RechargeRate)));
                yield return new(player.Now, reading.Status, isCut, isDue, IsEmpty: left <= 0);
                if (left <= 0)
                {
                    yield break;
                }
            }
        }
    }

    private sealed record Phase(Supply Supply, int Polls, Defect Defect);

    private sealed record Scenario(
        PowerPlanSettings Plan,
        int CapacitySeconds,
        double? FixedCharge,
        double? FixedRuntime,
        bool StartsFlagged,
        Phase[] Phases
    )
    {
        public override string ToString() =>
            $"{Plan}, {CapacitySeconds} s, fixed {FixedCharge}/{FixedRuntime}, {StartsFlagged}: {string.Join<Phase>(", ", Phases)}";
    }

    private sealed record Poll(DateTimeOffset At, string? Status, bool IsCut, bool IsDue, bool IsEmpty);
}
