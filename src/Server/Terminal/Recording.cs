using System.Globalization;
using System.Text;
using System.Text.Json;
using Jarvis.Server.Persistence;

namespace Jarvis.Server.Terminal;

/// <summary>What one terminal said, as asciicast v2, for the owner of the data folder alone. What is typed is in it only where the host repeats it.</summary>
internal sealed class Recording : IDisposable
{
    private const string Ending = "cast";
    private readonly FileStream _file;
    private readonly TimeProvider _time;
    private readonly long _began;
    private readonly long _most;
    private readonly Decoder _decoder = Encoding.UTF8.GetDecoder();
    private readonly Lock _lock = new();
    private string? _trouble;

    private Recording(FileStream file, TimeProvider time, long most) =>
        (_file, _time, _began, _most) = (file, time, time.GetTimestamp(), most);

    public string Name => Path.GetFileName(_file.Name);

    /// <summary>Why the rest is missing; null when it is whole.</summary>
    public string? Trouble => _trouble;

    /// <exception cref="IOException">It cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">It cannot be written.</exception>
    public static Recording Begin(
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
        folder.Ensure();
        MakeRoom(folder, (long)options.RecordingsMegabytes << 20);
        var now = time.GetUtcNow();
        var file = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
        {
            file.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        }

        var recording = new Recording(
            new(
                folder.File($"{now.ToString("yyyyMMdd-HHmmss", CultureInfo.InvariantCulture)}-{id[..8]}.{Ending}"),
                file
            ),
            time,
            (long)options.RecordingMegabytes << 20
        );
        recording.Line(writer =>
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

    public void Said(ReadOnlySpan<byte> bytes)
    {
        lock (_lock)
        {
            // A letter may have come in halves.
            var letters = new char[_decoder.GetCharCount(bytes, flush: false)];
            _decoder.GetChars(bytes, letters, flush: false);
            if (letters.Length > 0)
            {
                Event("o", new(letters));
            }
        }
    }

    public void Resized(int columns, int rows)
    {
        lock (_lock)
        {
            Event("r", string.Create(CultureInfo.InvariantCulture, $"{columns}x{rows}"));
        }
    }

    public void Dispose()
    {
        lock (_lock)
        {
            Try(_file.Dispose);
        }
    }

    private static void MakeRoom(DataFolder folder, long most)
    {
        long kept = 0;
        foreach (
            var old in new DirectoryInfo(folder.Path)
                .EnumerateFiles($"*.{Ending}")
                .OrderByDescending(f => f.Name, StringComparer.Ordinal)
        )
        {
            if ((kept += old.Length) > most)
            {
                old.Delete();
            }
        }
    }

    private void Event(string kind, string text)
    {
        if (_trouble is not null)
        {
            return;
        }

        if (_file.Position + text.Length > _most)
        {
            _trouble = "it became too long";
        }
        else
        {
            Try(() =>
                Line(writer =>
                {
                    writer.WriteStartArray();
                    writer.WriteNumberValue(Math.Round(_time.GetElapsedTime(_began).TotalSeconds, 6));
                    writer.WriteStringValue(kind);
                    writer.WriteStringValue(text);
                    writer.WriteEndArray();
                })
            );
        }
    }

    private void Line(Action<Utf8JsonWriter> write)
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

    private void Try(Action what)
    {
        try
        {
            what();
        }
        catch (IOException e)
        {
            _trouble ??= e.Message;
        }
    }
}
