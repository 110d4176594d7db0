package dev.drydock.check.explore;

/** Something that has a number in a {@link Table}, and an image under each renaming of nodes. */
abstract class Numbered {
    int id;
    /** By renaming of the {@link Symmetry}, the number of its image; null until that is known. */
    int[] images;
}
