using System.Runtime.CompilerServices;
using Jarvis.Platform.Core;
using Jarvis.Simulator;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Jarvis.Platform.Demo;

/// <summary>
/// Registers the clock that all features use: the system clock, or a scaled clock for an accelerated demo. Timeouts of
/// external calls always use the system clock.
/// </summary>
internal static class DemoClock
{
    public static void AddClock(this WebApplicationBuilder builder)
    {
        var demo = builder.Configuration.GetSection("Demo").Get<DemoOptions>() ?? new();
        if (demo.ClockSpeed is 1 && demo.ClockOrigin is null)
        {
            builder.Services.TryAddSingleton(AlignedClock.Instance);
        }
        else
        {
            AddScaledClock(builder.Services, demo);
        }
    }

    // A separate method, so that the simulator assembly is only loaded when it is used.
    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void AddScaledClock(IServiceCollection services, DemoOptions demo) =>
        services.TryAddSingleton<TimeProvider>(
            new ScaledTimeProvider(demo.ClockOrigin ?? TimeProvider.System.GetUtcNow(), demo.ClockSpeed)
        );
}
