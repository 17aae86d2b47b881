using System.Collections.Concurrent;
using System.Reflection;
using Xunit.v3;

[assembly: Jarvis.Server.Tests.Deadline]

namespace Jarvis.Server.Tests;

/// <summary>Cancels and fails a test that hangs, which shows where it was waiting. The other tests still run.</summary>
[AttributeUsage(AttributeTargets.Assembly)]
internal sealed class DeadlineAttribute : BeforeAfterTestAttribute
{
    private static readonly TimeSpan MaxDuration = TimeSpan.FromMinutes(Bench.Long ? 120 : 20);
    private static readonly ConcurrentDictionary<IXunitTest, CancellationTokenSource> Running = new();

    public override void Before(MethodInfo methodUnderTest, IXunitTest test) =>
        (Running[test] = new(MaxDuration, TimeProvider.System)).Token.Register(TestContext.Current.CancelCurrentTest);

    public override void After(MethodInfo methodUnderTest, IXunitTest test)
    {
        Running.TryRemove(test, out var deadline);
        using (deadline)
        {
            Assert.False(
                deadline?.IsCancellationRequested,
                $"The test did not finish within {MaxDuration.TotalMinutes} minutes."
            );
        }
    }
}
