using System.Collections.Concurrent;
using System.Globalization;
using Jarvis.Platform.Core;

namespace Jarvis.Platform.Auth;

/// <summary>
/// Records attempts with a code while the database cannot be written, so that a full disk neither locks users out nor
/// lets a code work twice. A used code is also recorded in the name of an empty file, which needs no free data block and
/// survives a restart.
/// </summary>
public sealed partial class UnsavedCodeAttempts(DataFolder folder, TimeProvider time, ILogger<UnsavedCodeAttempts> log)
{
    private const string StepPrefix = "step-";
    private readonly ConcurrentDictionary<string, SecondFactorRow> _rows = new(StringComparer.Ordinal);
    private readonly long _startedAt = time.GetTimestamp();

    /// <summary>The last time step that an earlier process can have accepted.</summary>
    private long LastStepBeforeStart => TotpCodes.GetLastValidStep(time.GetUtcNow() - time.GetElapsedTime(_startedAt));

    /// <summary>Updates a stored row with the attempts that it lacks.</summary>
    internal void Apply(SecondFactorRow row)
    {
        var now = time.GetUtcNow();
        row.TotpLastStep = TotpCodes.IgnoreIfAhead(row.TotpLastStep, now);
        if (_rows.TryGetValue(row.UserHandle, out var unsaved) && unsaved.TotpSecret == row.TotpSecret)
        {
            row.TotpLastStep = Math.Max(row.TotpLastStep, TotpCodes.IgnoreIfAhead(unsaved.TotpLastStep, now));
            row.TotpFailures = unsaved.TotpFailures;
            row.TotpBlockedUntil = unsaved.TotpBlockedUntil;
        }

        foreach (var file in ListFiles(row))
        {
            var code = Path.GetExtension(file).TrimStart('.');
            if (
                code.StartsWith(StepPrefix, StringComparison.Ordinal)
                && long.TryParse(code.AsSpan(StepPrefix.Length), CultureInfo.InvariantCulture, out var step)
            )
            {
                row.TotpLastStep = Math.Max(row.TotpLastStep, TotpCodes.IgnoreIfAhead(step, now));
            }
            else
            {
                row.RecoveryCodeHashes = string.Join(' ', RecoveryCodes.GetHashes(row).Where(hash => hash != code));
            }
        }
    }

    /// <summary>Runs and records an attempt. Returns null if its code is valid, but could be used again.</summary>
    internal SecondFactorResult? Record(SecondFactorRow row, Func<SecondFactorRow, SecondFactorResult> verify)
    {
        Apply(row);
        var unusedHashes = RecoveryCodes.GetHashes(row);
        var result = verify(row);
        var isRecorded = result switch
        {
            SecondFactorResult.Verified { UsedRecoveryCode: true } => TryCreateFile(
                row,
                unusedHashes.Except(RecoveryCodes.GetHashes(row), StringComparer.Ordinal).Single()
            ),
            // This code expires soon, so memory is enough, unless an earlier process can have accepted it.
            SecondFactorResult.Verified => TryCreateFile(
                row,
                string.Create(CultureInfo.InvariantCulture, $"{StepPrefix}{row.TotpLastStep}")
            )
                || row.TotpLastStep > LastStepBeforeStart,
            _ => true,
        };
        if (!isRecorded)
        {
            return null;
        }

        _rows[row.UserHandle] = row;
        return result;
    }

    /// <summary>Deletes the account's attempts, after a row that has them was saved.</summary>
    internal void Delete(SecondFactorRow row)
    {
        _rows.TryRemove(row.UserHandle, out _);
        try
        {
            foreach (var file in ListFiles(row))
            {
                File.Delete(file);
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            LogFileFailed(e.Message);
        }
    }

    private static string GetFilePrefix(SecondFactorRow row) => $"used-code-{row.UserHandle}.";

    private string[] ListFiles(SecondFactorRow row) => Directory.GetFiles(folder.Path, GetFilePrefix(row) + "*");

    private bool TryCreateFile(SecondFactorRow row, string code)
    {
        try
        {
            EmptyFile.Create(folder.File(GetFilePrefix(row) + code));
            return true;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            LogFileFailed(e.Message);
            return false;
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Cannot update the record of a used sign-in code: {Reason}")]
    private partial void LogFileFailed(string reason);
}
