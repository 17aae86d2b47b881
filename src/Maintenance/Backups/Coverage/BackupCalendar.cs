namespace Jarvis.Maintenance.Backups;

/// <summary>A guest's backups of the last 30 days, in the time zone of its cluster.</summary>
/// <param name="LastDay">Today.</param>
/// <param name="Days">
/// One character per day, oldest first: <c>v</c> verified, <c>b</c> backed up, <c>d</c> damaged, <c>f</c> the last
/// attempt failed, <c>-</c> no stored backup, <c>?</c> unknown.
/// </param>
public sealed record BackupCalendar(DateOnly LastDay, string Days)
{
    [Limit("Days in the calendar of the backup coverage")]
    private const int Length = 30;

    /// <summary>A day with several backups shows the one that comes last here.</summary>
    private const string Precedence = "?-fbvd";

    internal static BackupCalendar Create(
        IEnumerable<BackupFile> backups,
        DateTimeOffset? failedAt,
        bool isComplete,
        DateTimeOffset localNow
    )
    {
        var today = DateOnly.FromDateTime(localNow.DateTime);
        var days = new char[Length];
        Array.Fill(days, isComplete ? '-' : '?');
        Mark(failedAt, 'f');
        foreach (var backup in backups)
        {
            Mark(
                backup.CreatedAt,
                backup switch
                {
                    { IsRestorable: false } => 'd',
                    { WasVerified: true } => 'v',
                    _ => 'b',
                }
            );
        }

        return new(today, new string(days));

        void Mark(DateTimeOffset? time, char mark)
        {
            if (time is not { } at || at > localNow.AddDays(1) || at < localNow.AddDays(-Length))
            {
                return;
            }

            var day = DateOnly.FromDateTime(at.UtcDateTime + localNow.Offset);
            var index = Length - 1 - (today.DayNumber - day.DayNumber);
            if (index is >= 0 and < Length && GetRank(mark) > GetRank(days[index]))
            {
                days[index] = mark;
            }
        }
    }

    private static int GetRank(char mark) => Precedence.IndexOf(mark, StringComparison.Ordinal);
}
