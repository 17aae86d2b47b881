using System.Runtime.CompilerServices;
using Jarvis.Safety;

namespace Jarvis.Testing;

/// <summary>
/// Runs tests and their fixtures as an unrestricted caller, so that they can call services directly. A helper that starts
/// a server or a command calls <see cref="AmbientScope.Leave"/>, because this scope would hide a missing one.
/// </summary>
internal static class UnrestrictedScope
{
    // Runs on the main thread before the test runner, and so flows into everything that the runner starts.
    [ModuleInitializer]
    internal static void Enter() => _ = AmbientScope.Enter(null);
}
