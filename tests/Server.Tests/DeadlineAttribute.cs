using System.Collections.Concurrent;
using System.Reflection;
using Xunit.v3;

[assembly: Jarvis.Server.Tests.Deadline]

namespace Jarvis.Server.Tests;

/// <summary>A test that would wait for ever is cancelled and fails, and so says where it waited; the others are still run and counted.</summary>
[AttributeUsage(AttributeTargets.Assembly)]
internal sealed class DeadlineAttribute : BeforeAfterTestAttribute
{
    private static readonly TimeSpan Longest = TimeSpan.FromMinutes(Bench.Long ? 60 : 8);
    private static readonly ConcurrentDictionary<IXunitTest, CancellationTokenSource> Running = new();

    public override void Before(MethodInfo methodUnderTest, IXunitTest test) =>
        (Running[test] = new(Longest, TimeProvider.System)).Token.Register(TestContext.Current.CancelCurrentTest);

    public override void After(MethodInfo methodUnderTest, IXunitTest test)
    {
        Running.TryRemove(test, out var deadline);
        using (deadline)
        {
            Assert.False(deadline?.IsCancellationRequested, $"It did not end within {Longest.TotalMinutes} minutes.");
        }
    }
}
