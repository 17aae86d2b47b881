using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Jarvis.Server.Tests.World;

/// <summary>A server's clock that shows a wrong time. Timers and elapsed times are not affected, as on a real machine.</summary>
internal sealed class SkewedClock : TimeProvider
{
    private TimeProvider _inner = System;
    private long _skewTicks;

    public TimeSpan Skew
    {
        get => TimeSpan.FromTicks(Interlocked.Read(ref _skewTicks));
        set => Interlocked.Exchange(ref _skewTicks, value.Ticks);
    }

    public override long TimestampFrequency => _inner.TimestampFrequency;

    public override TimeZoneInfo LocalTimeZone => _inner.LocalTimeZone;

    /// <summary>Wraps the server's test clock.</summary>
    public void Install(WebApplicationBuilder builder)
    {
        _inner = builder
            .Services.Select(service => service.IsKeyedService ? null : service.ImplementationInstance)
            .OfType<TestClock>()
            .Last();
        builder.Services.RemoveAll<TimeProvider>().AddSingleton<TimeProvider>(this);
    }

    public override DateTimeOffset GetUtcNow() => _inner.GetUtcNow() + Skew;

    public override long GetTimestamp() => _inner.GetTimestamp();

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        _inner.CreateTimer(callback, state, dueTime, period);
}
