using Jarvis.Maintenance.Watchers;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Tests.Maintenance.Watchers;

public sealed class WatchStateStoreTests
{
    [Theory]
    [InlineData(5, 0)]
    [InlineData(60, 60)]
    public void The_time_of_the_last_answer_is_saved_once_a_minute(int answeredAfterSeconds, int savedSeconds)
    {
        using var folder = new TestFolder();
        var files = new WatcherFiles(new SecretProtector(folder.Path));
        var start = new DateTimeOffset(2026, 6, 1, 12, 0, 0, TimeSpan.Zero);
        files.Save(new WatchState { LastAnswerAt = start });
        var states = new WatchStateStore(files);

        states.Current = states.Current with { LastAnswerAt = start.AddSeconds(answeredAfterSeconds) };
        states.SaveChanges();

        Assert.Equal(start.AddSeconds(savedSeconds), files.ReadState().LastAnswerAt);
    }
}
