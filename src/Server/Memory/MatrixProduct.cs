using System.Numerics;
using System.Numerics.Tensors;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Jarvis.Server.Memory;

/// <summary>Rows times a matrix, which is nearly all that the encoder does, and which <see cref="TensorPrimitives"/> has not.</summary>
internal static class MatrixProduct
{
    /// <summary>Adds to each row of <paramref name="sums"/> the product of its row of <paramref name="x"/> and the matrix.</summary>
    /// <param name="x">Rows that begin <paramref name="stride"/> apart; of each as many numbers count as the matrix has rows.</param>
    /// <param name="stride">From one row of <paramref name="x"/> to the next.</param>
    /// <param name="matrix">Row after row.</param>
    /// <param name="columns">Of the matrix and of the sums; a multiple of 64.</param>
    /// <param name="sums">Row after row.</param>
    public static void Add(ReadOnlySpan<float> x, int stride, ReadOnlySpan<float> matrix, int columns, Span<float> sums)
    {
        var (depth, count, at) = (matrix.Length / columns, sums.Length / columns, 0);
        for (; at + 3 <= count; at += 3)
        {
            AddThree(
                x.Slice(at * stride, depth),
                x.Slice((at + 1) * stride, depth),
                x.Slice((at + 2) * stride, depth),
                MemoryMarshal.Cast<float, Vector<float>>(matrix),
                MemoryMarshal.Cast<float, Vector<float>>(sums.Slice(at * columns, 3 * columns))
            );
        }

        for (; at < count; at++)
        {
            var sum = sums.Slice(at * columns, columns);
            for (var i = 0; i < depth; i++)
            {
                TensorPrimitives.MultiplyAddEstimate(matrix.Slice(i * columns, columns), x[at * stride + i], sum, sum);
            }
        }
    }

    // Twelve sums stay in registers all the way down the matrix, and each of its numbers is fetched once for three rows.
    private static void AddThree(
        ReadOnlySpan<float> a,
        ReadOnlySpan<float> b,
        ReadOnlySpan<float> c,
        ReadOnlySpan<Vector<float>> matrix,
        Span<Vector<float>> sums
    )
    {
        var width = sums.Length / 3;
        for (var column = 0; column < width; column += 4)
        {
            var ofA = sums.Slice(column, 4);
            var ofB = sums.Slice(width + column, 4);
            var ofC = sums.Slice(2 * width + column, 4);
            Vector<float> a0 = ofA[0],
                a1 = ofA[1],
                a2 = ofA[2],
                a3 = ofA[3],
                b0 = ofB[0],
                b1 = ofB[1],
                b2 = ofB[2],
                b3 = ofB[3],
                c0 = ofC[0],
                c1 = ofC[1],
                c2 = ofC[2],
                c3 = ofC[3];
            for (int i = 0, from = column; i < a.Length; i++, from += width)
            {
                Vector<float> byA = new(a[i]),
                    byB = new(b[i]),
                    byC = new(c[i]);
                var row = matrix.Slice(from, 4);
                Step(row[0], byA, byB, byC, ref a0, ref b0, ref c0);
                Step(row[1], byA, byB, byC, ref a1, ref b1, ref c1);
                Step(row[2], byA, byB, byC, ref a2, ref b2, ref c2);
                Step(row[3], byA, byB, byC, ref a3, ref b3, ref c3);
            }

            (ofA[0], ofA[1], ofA[2], ofA[3], ofB[0], ofB[1], ofB[2], ofB[3], ofC[0], ofC[1], ofC[2], ofC[3]) = (
                a0,
                a1,
                a2,
                a3,
                b0,
                b1,
                b2,
                b3,
                c0,
                c1,
                c2,
                c3
            );
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void Step(
        Vector<float> weights,
        Vector<float> byA,
        Vector<float> byB,
        Vector<float> byC,
        ref Vector<float> a,
        ref Vector<float> b,
        ref Vector<float> c
    )
    {
        a = Vector.MultiplyAddEstimate(weights, byA, a);
        b = Vector.MultiplyAddEstimate(weights, byB, b);
        c = Vector.MultiplyAddEstimate(weights, byC, c);
    }
}
