using CsCheck;

namespace Jarvis.Safety.Tests.Jobs;

/// <summary>Properties of jobs that hold for any steps and any interference.</summary>
public sealed class JobPropertyTests
{
    private static readonly int Iterations = Environment.GetEnvironmentVariable("JARVIS_LONG") == "1" ? 1000 : 25;
    private static readonly int[] Guests = [101, 102, 104];
    private static readonly Gen<int> AnyGuest = Gen.Int[0, Guests.Length - 1].Select(index => Guests[index]);
    private static readonly Gen<(int Guest, int Level)[]> AnySteps = Gen.Select(AnyGuest, Gen.Int[1, 3]).Array[1, 6];

    private enum Interference
    {
        Edit,
        Replace,
        Protect,
        LeaveScope,
        Delete,
    }

    [Fact]
    public async Task Only_the_approved_steps_run_in_their_order_and_once() =>
        await Gen.Select(AnySteps, AnySteps.Array[1, 3])
            .SampleAsync(
                async (approved, others) =>
                {
                    using var rig = new JobRig();
                    var approval = await rig.Request(Format(approved));
                    await rig.Rig.Approve(approval, run: false);
                    var variants = others.Concat([
                        [.. Enumerable.Reverse(approved)],
                        [.. approved, approved[0]],
                        approved[1..],
                    ]);
                    foreach (var variant in variants.Where(variant => !variant.SequenceEqual(approved)))
                    {
                        Assert.IsType<ToolOutcome.Refused>(
                            await rig.Rig.Redeem(approval, JobRig.Arguments(Format(variant)))
                        );
                    }

                    Assert.Empty(rig.Cluster.Effects);
                    var arguments = JobRig.Arguments(Format(approved));
                    Assert.IsType<ToolOutcome.Completed>(await rig.Rig.Redeem(approval, arguments));
                    Assert.IsType<ToolOutcome.Refused>(await rig.Rig.Redeem(approval, arguments));
                    Assert.IsType<ToolOutcome.Refused>(await rig.Rig.Approve(approval));
                    rig.Rig.Reopen();
                    await rig.Kernel.ReconcileAsync(Rig.Cancellation);
                    Assert.Equal(GetEffects(approved), rig.Cluster.Effects);
                },
                iter: Iterations
            );

    [Fact]
    public async Task No_step_runs_on_a_guest_after_someone_else_has_interfered_with_it() =>
        await Gen.Select(AnySteps, Gen.Int[0, 5], AnyGuest, Gen.Enum<Interference>())
            .SampleAsync(
                async (steps, position, vmid, interference) =>
                {
                    using var rig = new JobRig();
                    var guests = rig.Cluster.Guests;
                    guests[104] = guests[104] with { Tags = ["prod"] };
                    var scope = rig.Cluster.Scopes["otto"] = AccessScope.FromJson("""{"tags":["prod"]}""")!;
                    rig.After(position, () => Interfere(rig.Cluster, vmid, interference));

                    var outcome = await rig.Invoke(Rig.Otto with { Confirmed = true, Access = scope }, Format(steps));

                    var blocked = Array.FindIndex(steps, Math.Min(position, steps.Length), step => step.Guest == vmid);
                    var effects = rig.Cluster.Effects;
                    Assert.Equal(blocked < 0, outcome is ToolOutcome.Completed);
                    Assert.InRange(
                        effects.Count,
                        blocked < 0 ? steps.Length : position,
                        blocked < 0 ? steps.Length : blocked
                    );
                    Assert.Equal(GetEffects(steps[..effects.Count]), effects);
                },
                iter: Iterations
            );

    private static IEnumerable<string> Format((int Guest, int Level)[] steps) =>
        steps.Select(step => $$"""tune {"guest":{{step.Guest}},"level":{{step.Level}}}""");

    private static IEnumerable<string> GetEffects((int Guest, int Level)[] steps) =>
        steps.Select(step => $"tune {step.Guest} to {step.Level}");

    private static void Interfere(FakeCluster cluster, int vmid, Interference interference)
    {
        cluster.Guests.TryRemove(vmid, out var guest);
        var changed = interference switch
        {
            Interference.Edit => guest! with { Fingerprint = "edited" },
            Interference.Replace => guest! with { Identity = "another" },
            Interference.Protect => guest! with { Tags = ["prod", "jarvis-protected"] },
            Interference.LeaveScope => guest! with { Tags = [] },
            _ => null,
        };
        if (changed is not null)
        {
            cluster.Guests[vmid] = changed;
        }
    }
}
