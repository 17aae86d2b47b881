using System.Diagnostics;
using System.Reflection;
using System.Runtime.CompilerServices;
using Microsoft.IdentityModel.Tokens;
using Xunit.v3;

[assembly: Jarvis.Server.Tests.World.World]

namespace Jarvis.Server.Tests.World;

/// <summary>Assigns each test's work to its collection, so that other tests do not wait for it.</summary>
[AttributeUsage(AttributeTargets.Assembly)]
internal sealed class WorldAttribute : BeforeAfterTestAttribute
{
    /// <summary>Enough that queued work does not wait behind other tests, which would hide whose work it is.</summary>
    private const int MinPoolThreads = 32;

    public override void Before(MethodInfo methodUnderTest, IXunitTest test) =>
        TestWork.Enter().SetUnmarkedSocket(null);

    public override void After(MethodInfo methodUnderTest, IXunitTest test)
    {
        TestWork.Enter().Ports.Release();
        IdleMonitor.ReportProgress();
    }

    [ModuleInitializer]
    internal static void Initialize()
    {
        // test.sh sets these for this process. The programs that tests start must use memory as the product does.
        Environment.SetEnvironmentVariable("DOTNET_GCgen0size", null);
        Environment.SetEnvironmentVariable("DOTNET_GCSegmentSize", null);
        ThreadPool.SetMinThreads(MinPoolThreads, MinPoolThreads);
        // Each server adds its key to this process-wide cache. Once full, it sleeps on a pool thread for two minutes.
        CryptoProviderFactory.Default.CacheSignatureProviders = false;
        ExternalWorkListener.Start();
        DiagnosticListener.AllListeners.Subscribe(new HostObserver());
    }
}
