using System.Runtime.InteropServices;

namespace Jarvis.Platform.Core;

/// <summary>Tunes the C library's allocator, which has no setting in <c>runtimeconfig.json</c>.</summary>
internal static class NativeHeap
{
    /// <summary><c>M_ARENA_MAX</c> in glibc's malloc.h.</summary>
    private const int ArenaMaxParameter = -8;
    private const int MaxArenas = 2;

    /// <summary>
    /// Stops glibc from creating up to eight malloc arenas per core, each of which retains freed native memory.
    /// Call it first: the few arenas that the runtime's own threads already have remain.
    /// <c>MALLOC_ARENA_MAX</c> takes precedence.
    /// </summary>
    public static void LimitArenas()
    {
        if (!OperatingSystem.IsLinux() || Environment.GetEnvironmentVariable("MALLOC_ARENA_MAX") is not null)
        {
            return;
        }

        try
        {
            _ = mallopt(ArenaMaxParameter, MaxArenas);
        }
        catch (Exception e) when (e is DllNotFoundException or EntryPointNotFoundException)
        {
            // Other C libraries have no arenas.
        }
    }

    [DllImport("libc.so.6")]
    private static extern int mallopt(int parameter, int value);
}
