using Jarvis.Simulator;

namespace Jarvis.Platform.Demo;

/// <summary>A clock that runs in real time and can skip ahead. It starts at noon UTC, far from the simulator's nightly backups.</summary>
internal sealed class DemoFastForwardClock
{
    private readonly ScaledTimeProvider _time;

    public DemoFastForwardClock()
    {
        var now = TimeProvider.System.GetUtcNow();
        var noonTomorrow = new DateTimeOffset(now.UtcDateTime.Date.AddHours(36), TimeSpan.Zero);
        _time = new(now, speed: 1);
        _time.Advance(noonTomorrow - now);
    }

    public TimeProvider Time => _time;

    public void Advance(TimeSpan duration) => _time.Advance(duration);
}
