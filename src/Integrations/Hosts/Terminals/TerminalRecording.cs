using System.Globalization;
using System.Text;
using System.Text.Json;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Hosts;

/// <summary>
/// Records a terminal's output as asciicast v2, readable only by the owner of the data folder. Input appears only where
/// the host echoes it.
/// </summary>
internal sealed class TerminalRecording : IDisposable
{
    private const string Extension = "cast";
    private readonly FileStream _file;
    private readonly TimeProvider _time;
    private readonly long _startedAt;
    private readonly long _maxBytes;
    private readonly Decoder _decoder = Encoding.UTF8.GetDecoder();
    private readonly Lock _lock = new();
    private string? _error;

    private TerminalRecording(FileStream file, TimeProvider time, long maxBytes)
    {
        _file = file;
        _time = time;
        _startedAt = time.GetTimestamp();
        _maxBytes = maxBytes;
    }

    public string Name => Path.GetFileName(_file.Name);

    /// <summary>Why the recording is incomplete; null if it is complete.</summary>
    public string? Error => _error;

    /// <exception cref="IOException">The file cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">The file cannot be written.</exception>
    public static TerminalRecording Start(
        DataFolder data,
        TerminalOptions options,
        TimeProvider time,
        string id,
        string title,
        int columns,
        int rows
    )
    {
        var folder = new DataFolder(data.File("terminals"));
        folder.EnsureExists();
        DeleteOldest(folder, (long)options.RecordingsMegabytes << 20);
        var now = time.GetUtcNow();
        var fileOptions = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
        {
            fileOptions.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        }

        var recording = new TerminalRecording(
            new(folder.File($"{Timestamps.FormatForName(now)}-{id[..8]}.{Extension}"), fileOptions),
            time,
            (long)options.RecordingMegabytes << 20
        );
        recording.WriteLine(writer =>
        {
            writer.WriteStartObject();
            writer.WriteNumber("version", 2);
            writer.WriteNumber("width", columns);
            writer.WriteNumber("height", rows);
            writer.WriteNumber("timestamp", now.ToUnixTimeSeconds());
            writer.WriteString("title", title);
            writer.WriteEndObject();
        });
        return recording;
    }

    public void WriteOutput(ReadOnlySpan<byte> bytes)
    {
        lock (_lock)
        {
            // A character may be split across chunks.
            var chars = new char[_decoder.GetCharCount(bytes, flush: false)];
            _decoder.GetChars(bytes, chars, flush: false);
            if (chars.Length > 0)
            {
                WriteEvent("o", new(chars));
            }
        }
    }

    public void WriteResize(int columns, int rows)
    {
        lock (_lock)
        {
            WriteEvent("r", string.Create(CultureInfo.InvariantCulture, $"{columns}x{rows}"));
        }
    }

    public void Dispose()
    {
        lock (_lock)
        {
            TryWrite(_file.Dispose);
        }
    }

    private static void DeleteOldest(DataFolder folder, long maxBytes)
    {
        long totalBytes = 0;
        foreach (
            var old in new DirectoryInfo(folder.Path)
                .EnumerateFiles($"*.{Extension}")
                .OrderByDescending(f => f.Name, StringComparer.Ordinal)
        )
        {
            if ((totalBytes += old.Length) > maxBytes && !IsInUse(old))
            {
                old.Delete();
            }
        }
    }

    /// <summary>A terminal that is still recording holds a shared lock on its file.</summary>
    private static bool IsInUse(FileInfo file)
    {
        try
        {
            file.Open(FileMode.Open, FileAccess.Read, FileShare.None).Dispose();
            return false;
        }
        catch (IOException)
        {
            return true;
        }
        catch (UnauthorizedAccessException)
        {
            // This process can read every recording that it is writing.
            return false;
        }
    }

    private void WriteEvent(string kind, string text)
    {
        if (_error is not null)
        {
            return;
        }

        if (_file.Position + text.Length > _maxBytes)
        {
            _error = "it reached the size limit";
        }
        else
        {
            TryWrite(() =>
                WriteLine(writer =>
                {
                    writer.WriteStartArray();
                    writer.WriteNumberValue(Math.Round(_time.GetElapsedTime(_startedAt).TotalSeconds, 6));
                    writer.WriteStringValue(kind);
                    writer.WriteStringValue(text);
                    writer.WriteEndArray();
                })
            );
        }
    }

    private void WriteLine(Action<Utf8JsonWriter> write)
    {
        using (
            var writer = new Utf8JsonWriter(
                _file,
                new() { Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping }
            )
        )
        {
            write(writer);
        }

        _file.WriteByte((byte)'\n');
    }

    private void TryWrite(Action action)
    {
        try
        {
            action();
        }
        catch (IOException e)
        {
            _error ??= e.Message;
        }
    }
}
