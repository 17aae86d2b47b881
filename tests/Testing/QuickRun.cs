using System.Diagnostics;
using System.Reflection;
using Xunit.Sdk;
using Xunit.v3;

[assembly: TestFramework(typeof(Jarvis.Testing.QuickRun.Framework))]

namespace Jarvis.Testing;

/// <summary>Selects the tests of <c>./test.sh --quick</c> by what they do, so that no test needs an attribute.</summary>
internal static class QuickRun
{
    private static bool IsActive => Environment.GetEnvironmentVariable("JARVIS_QUICK") == "1";

    /// <summary>
    /// Skips the current test in a quick run. Building a .NET host calls this automatically. A helper that starts a
    /// server in another process calls it first.
    /// </summary>
    public static void SkipServerTest() => Assert.SkipWhen(IsActive, "A quick run starts no server.");

    internal sealed class Framework : XunitTestFramework
    {
        protected override ITestFrameworkDiscoverer CreateDiscoverer(Assembly assembly)
        {
            if (!IsActive)
            {
                return base.CreateDiscoverer(assembly);
            }

            DiagnosticListener.AllListeners.Subscribe(new HostObserver());
            return new Discoverer(new XunitTestAssembly(assembly, configFilePath: null));
        }
    }

    /// <summary>Leaves out the classes whose fixture starts something, because a fixture cannot skip its tests.</summary>
    private sealed class Discoverer(IXunitTestAssembly assembly) : XunitTestFrameworkDiscoverer(assembly)
    {
        protected override ValueTask<bool> FindTestsForType(
            IXunitTestClass testClass,
            ITestFrameworkDiscoveryOptions discoveryOptions,
            Func<ITestCase, ValueTask<bool>> discoveryCallback
        )
        {
            var fixtures = testClass.ClassFixtureTypes.Concat(testClass.TestCollection.CollectionFixtureTypes);
            return fixtures.Any(fixture => fixture.IsAssignableTo(typeof(IAsyncLifetime)))
                ? ValueTask.FromResult(true)
                : base.FindTestsForType(testClass, discoveryOptions, discoveryCallback);
        }
    }

    /// <summary>Skips a test when it builds a host: the product, a simulator or a mock service.</summary>
    private sealed class HostObserver : IObserver<DiagnosticListener>, IObserver<KeyValuePair<string, object?>>
    {
        public void OnNext(DiagnosticListener value)
        {
            if (value.Name == "Microsoft.Extensions.Hosting")
            {
                value.Subscribe(this);
            }
        }

        public void OnNext(KeyValuePair<string, object?> value) => SkipServerTest();

        public void OnCompleted() { }

        public void OnError(Exception error) { }
    }
}
