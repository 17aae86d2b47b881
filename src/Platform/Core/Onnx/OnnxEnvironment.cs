using System.Runtime.InteropServices;
using Microsoft.ML.OnnxRuntime;

namespace Jarvis.Platform.Core;

/// <summary>Loads the native ONNX Runtime library with its telemetry disabled.</summary>
internal static class OnnxEnvironment
{
    private static readonly Lazy<OrtEnv> Instance = new(Create);

    /// <summary>Must be called before any other use of ONNX Runtime.</summary>
    /// <exception cref="DllNotFoundException">The native library is missing or damaged.</exception>
    public static void Initialize() => _ = Instance.Value;

    /// <summary>Options for a session that uses one thread and returns its memory after each run.</summary>
    public static Microsoft.ML.OnnxRuntime.SessionOptions CreateSessionOptions()
    {
        var options = new Microsoft.ML.OnnxRuntime.SessionOptions
        {
            IntraOpNumThreads = 1,
            InterOpNumThreads = 1,
            EnableCpuMemArena = false,
            // Errors arrive as exceptions. The native log would bypass the server's log format.
            LogSeverityLevel = OrtLoggingLevel.ORT_LOGGING_LEVEL_FATAL,
        };
        options.AddSessionConfigEntry("session.intra_op.allow_spinning", "0");
        options.AddSessionConfigEntry("session.inter_op.allow_spinning", "0");
        return options;
    }

    /// <summary>Returns the memory that a session has freed to the operating system. glibc would keep most of it.</summary>
    public static void ReleaseFreeMemory()
    {
        try
        {
            _ = malloc_trim(0);
        }
        catch (EntryPointNotFoundException)
        {
            // Only glibc has this function.
        }
    }

    private static OrtEnv Create()
    {
        try
        {
            // ONNX Runtime uploads usage data to Microsoft by default, and DisableTelemetryEvents takes effect only
            // after the first event. Native code does not see variables set with Environment.SetEnvironmentVariable.
            if (setenv("ORT_DISABLE_TELEMETRY\0"u8.ToArray(), "1\0"u8.ToArray(), overwrite: 1) != 0)
            {
                throw new InvalidOperationException("Cannot disable the telemetry of ONNX Runtime.");
            }

            var options = new EnvironmentCreationOptions { logLevel = OrtLoggingLevel.ORT_LOGGING_LEVEL_FATAL };
            var environment = OrtEnv.CreateInstanceWithOptions(ref options);
            environment.DisableTelemetryEvents();
            return environment;
        }
        catch (Exception e) when (e is TypeInitializationException or DllNotFoundException or OnnxRuntimeException)
        {
            throw new DllNotFoundException(
                $"ONNX Runtime (libonnxruntime.so) is missing from {AppContext.BaseDirectory} or is damaged.",
                e
            );
        }
    }

    [DllImport("libc", ExactSpelling = true)]
    private static extern int setenv(byte[] name, byte[] value, int overwrite);

    [DllImport("libc", ExactSpelling = true)]
    private static extern int malloc_trim(nuint pad);
}
