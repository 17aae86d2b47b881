using System.Reflection;
using Jarvis.Safety;
using Xunit.v3;

[assembly: Jarvis.Server.Tests.UnrestrictedScope]

namespace Jarvis.Server.Tests;

/// <summary>
/// Runs each test as an unrestricted caller, so that it can call services directly. A <see cref="TestServer"/> does not
/// inherit the scope.
/// </summary>
[AttributeUsage(AttributeTargets.Assembly)]
internal sealed class UnrestrictedScopeAttribute : BeforeAfterTestAttribute
{
    // The scope ends with the test's execution context.
    public override void Before(MethodInfo methodUnderTest, IXunitTest test) => _ = AmbientScope.Enter(null);
}
