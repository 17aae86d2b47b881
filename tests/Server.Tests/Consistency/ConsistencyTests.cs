using System.Globalization;

namespace Jarvis.Server.Tests.Consistency;

/// <summary>Plays seeded random sequences of user actions and faults, and checks after each step that all features agree.</summary>
public sealed class ConsistencyTests
{
    /// <summary>Features learn of a change at different moments, so they get up to a minute to agree.</summary>
    private const int MaxRechecks = 6;

    /// <summary>Set <c>JARVIS_SEEDS</c>, for example to <c>3,7</c>, to reproduce failed runs.</summary>
    public static TheoryData<int> Seeds =>
        Environment.GetEnvironmentVariable("JARVIS_SEEDS") is { Length: > 0 } seeds
            ? [.. seeds.Split(',').Select(s => int.Parse(s, CultureInfo.InvariantCulture))]
            : [.. Enumerable.Range(1, Bench.Long ? 12 : 1)];

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task Counts_verdicts_links_and_texts_agree_after_every_step(int seed)
    {
        await using var world = await ConsistencyWorld.StartAsync(seed);
        var checks = new ConsistencyChecks(world);
        List<string> timeline = [];
        while (timeline.Count < (Bench.Long ? 30 : 10))
        {
            if (await world.Pick(ConsistencySteps.All)(world) is not { } step)
            {
                continue;
            }

            timeline.Add($"{world.Rig.Now:HH:mm:ss} {step}");
            await world.Rig.AdvanceAsync(TimeSpan.FromSeconds(world.Random.Next(20, 90)), 3);
            var errors = await checks.RunAsync();
            for (var recheck = 0; errors.Count > 0 && recheck < MaxRechecks; recheck++)
            {
                await world.Rig.AdvanceAsync(TimeSpan.FromSeconds(10), 2);
                errors = await checks.RunAsync();
            }

            Assert.True(
                errors.Count == 0,
                $"Seed {seed}: {string.Join("; ", errors)}. Steps: {string.Join("; ", timeline)}. {world.Rig.DescribeState()}"
            );
        }

        TestContext.Current.TestOutputHelper?.WriteLine(string.Join('\n', timeline));
    }
}
